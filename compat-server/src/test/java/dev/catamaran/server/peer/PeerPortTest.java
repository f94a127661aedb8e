package dev.catamaran.server.peer;

import static dev.catamaran.server.rpc.RpcCaller.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.server.member.Belonging;
import dev.catamaran.server.member.LegacyNeighbour;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberRoster;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.SelfFacts;
import dev.catamaran.server.rpc.Payload;
import dev.catamaran.server.rpc.RpcCaller;
import dev.catamaran.server.rpc.RpcPort;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Calls the port as servers of 2.2.1 and later do. */
class PeerPortTest {

    private static final String REAL = "127.0.0.1:9";

    private MemberRoster roster;
    private RpcPort port;
    private RpcCaller caller;

    @BeforeEach
    void open() throws IOException {
        int grpc = RpcCaller.freePort();
        String self = "127.0.0.1:" + (grpc - 1001);
        Membership list = new Membership(self, List.of(self, REAL), List.of(self), true, "");
        roster =
                new MemberRoster(
                        () -> list,
                        () ->
                                new SelfFacts(
                                        Optional.of(Phase.FINALIZED),
                                        7,
                                        true,
                                        true,
                                        Optional.empty(),
                                        new TreeMap<>(),
                                        LegacyNeighbour.OWN,
                                        Belonging.UNTOLD,
                                        Optional.empty()),
                        Duration.ofSeconds(2),
                        System::nanoTime);
        port = new RpcPort(new PeerDesk(roster, Map.of("key", "secret")));
        port.open(self, RpcPort.FOR_SERVERS);
        caller = new RpcCaller(grpc);
    }

    @AfterEach
    void close() {
        caller.close();
        port.close();
    }

    @Test
    void letsAServerConnectAndKeepsItsStreamOpen() {
        JsonNode check = json(caller.ask("ServerCheckRequest", "{}", Map.of()));
        assertThat(check.path("resultCode").asInt(0)).isEqualTo(200);
        assertThat(check.path("connectionId").asString("")).matches("\\d+_127\\.0\\.0\\.1_\\d+");

        StreamObserver<Payload> out = caller.stream();
        out.onNext(Payload.of("ConnectionSetupRequest", "{\"labels\":{\"source\":\"cluster\"}}"));
        assertThat(
                        json(caller.ask("HealthCheckRequest", "{}", Map.of()))
                                .path("resultCode")
                                .asInt(0))
                .isEqualTo(200);
        assertThat(caller.ended()).isFalse();
        out.onCompleted();
        await().atMost(Duration.ofSeconds(20)).until(caller::ended);
    }

    @Test
    void takesAReportAndAnswersWithItsOwn() {
        String node =
                "{\"node\":{\"ip\":\"127.0.0.1\",\"port\":9,\"state\":\"UP\","
                        + "\"extendInfo\":{\"version\":\"2.4.3\"}},\"requestId\":\"3\"}";

        Payload answer = caller.ask("MemberReportRequest", node, Map.of("key", "secret"));

        assertThat(answer.type()).isEqualTo("MemberReportResponse");
        assertThat(json(answer).path("requestId").asString("")).isEqualTo("3");
        assertThat(json(answer).at("/node/extendInfo/version").asString("")).isEqualTo("2.1.2");
        assertThat(roster.members())
                .filteredOn(member -> member.address().equals(REAL))
                .extracting(MemberInfo::version)
                .containsExactly(Optional.of("2.4.3"));
    }

    @Test
    void sendsAServerToHttpThatCannotProveItselfHere() {
        Payload answer = caller.ask("MemberReportRequest", "{\"node\":{}}", Map.of());

        assertThat(answer.type()).isEqualTo("ErrorResponse");
        assertThat(json(answer).path("errorCode").asInt(0)).isEqualTo(302);
    }

    @Test
    void makesNoServerRepeatWhatNobodyKeepsHereAndGivesNoEmptyCopy() {
        String config = "{\"dataId\":\"a\",\"group\":\"b\"}";
        assertThat(json(caller.ask("ConfigChangeClusterSyncRequest", config, Map.of())).toString())
                .contains("\"resultCode\":200");
        String proof = "{\"dataOperation\":\"VERIFY\",\"distroData\":{}}";
        assertThat(json(caller.ask("DistroDataRequest", proof, Map.of())).toString())
                .contains("\"resultCode\":200", "\"errorCode\":500", "keeps no ephemeral");
        String copy = "{\"dataOperation\":\"SNAPSHOT\"}";
        assertThat(caller.ask("DistroDataRequest", copy, Map.of()).type())
                .isEqualTo("ErrorResponse");
    }

    @Test
    void aReportOfOursCountsAsTakenOnlyWhenThePortSaysSo() {
        String member = "{\"ip\":\"127.0.0.1\",\"port\":9}";
        Duration patience = Duration.ofSeconds(20);
        try (PeerConnections known = new PeerConnections(Map.of("key", "secret"));
                PeerConnections unknown = new PeerConnections(Map.of())) {
            assertThat(known.send(roster.self(), member, patience).join()).isTrue();
            assertThat(unknown.send(roster.self(), member, patience).join()).isFalse();
            port.close();
            await().until(() -> !known.send(roster.self(), member, patience).join());
            port.open(roster.self(), RpcPort.FOR_SERVERS);
            await().until(() -> known.send(roster.self(), member, patience).join());
        }
    }
}
