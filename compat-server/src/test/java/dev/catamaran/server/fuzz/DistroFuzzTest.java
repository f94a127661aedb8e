package dev.catamaran.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.server.lease.LeaseService;
import dev.catamaran.server.lease.LeaseTable;
import dev.catamaran.server.lease.LoadedLeases;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.lease.distro.GrpcDistroImporter;
import dev.catamaran.server.lease.distro.HttpDistroExporter;
import dev.catamaran.server.lease.distro.HttpDistroImporter;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.rpc.Replies;
import dev.catamaran.server.time.Clockwork;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.BeforeTry;

/** Distro messages are applied or refused, and what was applied can be given to other servers. */
class DistroFuzzTest {
    private static final String SELF = "127.0.0.1:1";
    private static final String NACOS = "127.0.0.1:2";
    private static final String KEY = "com.alibaba.nacos.naming.iplist.ephemeral.public##G@@s";
    private static final String DATUMS =
            """
            {"%s":{"timestamp":3,"value":{"instanceList":[{"ip":"127.0.0.9","port":80,"weight":2.0,
             "healthy":true,"enabled":true,"ephemeral":true,"clusterName":"C","serviceName":"G@@s",
             "lastBeat":1,"metadata":{"k":"v","preserved.ip.delete.timeout":"30000"}}]}}}\
            """
                    .formatted(KEY);
    private static final String PUBLISHED =
            """
            {"ip":"127.0.0.9","port":80,"healthy":true,"cluster":"C","extendDatum":{"k":"v",
             "customInstanceId":"i","publishInstanceWeight":2.0,"publishInstanceEnable":true}}\
            """;
    private static final String CLIENT_ID = "127.0.0.9:80#true";
    private static final String CLIENT =
            """
            {"clientId":"%s","attributes":{"clientAttributes":{"revision":7}},"namespaces":["public"],
             "groupNames":["G"],"serviceNames":["s"],"instancePublishInfos":[%s],
             "batchInstanceData":{"namespaces":["public"],"groupNames":["G"],"serviceNames":["t"],
             "batchInstancePublishInfos":[{"instancePublishInfos":[%s]}]}}\
            """
                    .formatted(CLIENT_ID, PUBLISHED, PUBLISHED);

    private LeaseService leases;
    private HttpDistroImporter http;
    private HttpDistroExporter exporter;
    private GrpcDistroImporter grpc;

    @BeforeTry
    void startMember() {
        leases = LoadedLeases.of(SELF);
        TopologyWatch topology = LoadedLeases.joinedByNacos2(SELF, leases);
        MemberClient silent =
                (method, address, path, type, body, timeout) -> new CompletableFuture<>();
        http = new HttpDistroImporter(leases, topology, silent);
        exporter = new HttpDistroExporter(leases, topology, http, silent, Clockwork.MACHINE);
        grpc =
                new GrpcDistroImporter(
                        leases,
                        topology,
                        (address, type, json, timeout) -> new CompletableFuture<>());
    }

    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void overHttp(@ForAll long seed) {
        Mutator mutator = new Mutator(seed);
        feed(mutator.json(DATUMS), http::receive);
        feed(mutator.json("{\"" + KEY + "\":\"0123abc\"}"), body -> http.verify(NACOS, body));
        feed(mutator.json("{\"keys\":\"" + KEY + "\"}"), exporter::some);
    }

    private void feed(byte[] input, Consumer<byte[]> route) {
        Mutator.check(
                input,
                () -> {
                    try {
                        route.accept(input);
                    } catch (DecodeException refusal) {
                        assertThat(refusal).message().isNotBlank();
                    }
                    assertExportable();
                });
    }

    /** Every refusal over gRPC is a reply, so nothing may be thrown. */
    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void overGrpc(@ForAll long seed) {
        Mutator mutator = new Mutator(seed);
        send("CHANGE", mutator.json(CLIENT));
        send("VERIFY", mutator.json("{\"clientId\":\"" + CLIENT_ID + "\",\"revision\":7}"));
        for (String operation : List.of("QUERY", "DELETE", "ADD")) {
            byte[] input = mutator.json(request(operation, CLIENT.getBytes(UTF_8)));
            Mutator.check(input, () -> grpc.answer(input, "connection"));
        }
    }

    private void send(String operation, byte[] content) {
        Mutator.check(
                content,
                () -> {
                    grpc.answer(request(operation, content).getBytes(UTF_8), "connection");
                    assertExportable();
                });
    }

    private void assertExportable() {
        assertThat(exporter.all()).isNotEmpty();
        assertThat(grpc.answer("{\"dataOperation\":\"SNAPSHOT\"}".getBytes(UTF_8), "connection"))
                .matches(Replies::isOk);
    }

    private static String request(String operation, byte[] content) {
        return """
        {"dataOperation":"%s","distroData":{"type":"%s","content":"%s",
         "distroKey":{"resourceKey":"%s","resourceType":"Nacos:Naming:v2:ClientData"}}}\
        """
                .formatted(
                        operation,
                        operation,
                        Base64.getEncoder().encodeToString(content),
                        CLIENT_ID);
    }

    @Example
    void theUndamagedMessagesAreApplied() {
        http.receive(DATUMS.getBytes(UTF_8));
        assertThat(leases.call(LeaseTable::size)).isEqualTo(1);
        send("CHANGE", CLIENT.getBytes(UTF_8));
        assertThat(leases.call(LeaseTable::size)).isEqualTo(2);
    }

    @Example
    void aBodyOfTooManyValuesIsRefusedWhileItIsRead() {
        byte[] flood = ("{\"a\":[" + "0,".repeat(Replies.MAX_BATCH_TOKENS) + "0]}").getBytes(UTF_8);

        assertThatThrownBy(() -> http.receive(flood))
                .isInstanceOf(DecodeException.class)
                .hasMessageContaining("Token count");
    }
}
