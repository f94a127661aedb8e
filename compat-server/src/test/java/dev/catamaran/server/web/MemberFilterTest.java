package dev.catamaran.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.lease.HttpLeaseTransport;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.Membership;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.identity.PeerRefusals;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Who may call the paths of members, when names get other addresses and when calls pile up. */
class MemberFilterTest {

    private static final String RAFT = "/nacos/v1/ns/raft/beat";
    private static final List<String> MEMBERS = List.of("one:8848", "two:8848");

    private final Map<String, List<String>> names =
            new HashMap<>(Map.of("one", List.of("10.0.0.1"), "two", List.of("10.0.0.2")));
    private final Map<String, String> headers = new HashMap<>();
    private final List<String> answered = new ArrayList<>();
    private long nanos;
    private String method = "POST";
    private int looks;
    private final PeerRefusals refusals =
            new PeerRefusals(() -> List.of("10.0.0.1:8848", "10.0.0.2:8848"), () -> nanos);
    private MemberFilter filter = filter(Map.of());

    /** Nacos runs on server two. */
    private MemberFilter filter(Map<String, String> identity) {
        return new MemberFilter(
                Membership.ofPlanned("one:8848", MEMBERS),
                Membership::listed,
                identity,
                () -> "1f-1",
                "10.0.0.2"::equals,
                refusals,
                host -> {
                    looks++;
                    return names.getOrDefault(host, List.of());
                },
                () -> nanos);
    }

    @Test
    void aNacosServerNeedsNoIdentityOnThePathsThatNacosLeavesOpen() throws Exception {
        filter = filter(Map.of("who", "me"));
        for (String path :
                List.of(
                        RAFT,
                        "/nacos/v1/core/cluster/report",
                        "/nacos/v1/ns/distro/datum",
                        "/nacos/v1/ns/service/status",
                        "/nacos/v1/cs/communication/dataChange")) {
            assertThat(call(path, "10.0.0.2")).as(path).isEqualTo(200);
            assertThat(call(path, "10.0.0.1")).as("%s from a member", path).isEqualTo(403);
            assertThat(call(path, "10.0.0.9")).as("%s from a stranger", path).isEqualTo(403);
        }
        assertThat(call(HttpLeaseTransport.PATH, "10.0.0.2")).isEqualTo(403);
        assertThat(refusals.recent()).as("no caller said that it is a server").isEmpty();
    }

    @Test
    void onlyANacosServerKeepsNoConnectionThatCouldCloseUnderItsNextRequest() throws Exception {
        call("/nacos/v1/core/cluster/report", "10.0.0.1");
        call("/nacos/v1/ns/instance", "10.0.0.2");
        assertThat(answered).isEmpty();

        call("/nacos/v1/core/cluster/report", "10.0.0.2");
        assertThat(answered).containsExactly("Connection: close");
    }

    @Test
    void aRefusedPeerIsShownForAWhileAndAStrangerNever() throws Exception {
        filter = filter(Map.of("who", "me"));
        headers.put("User-Agent", HttpMemberClient.USER_AGENT);
        headers.put("who", "another");

        assertThat(call(RAFT, "10.0.0.2")).isEqualTo(403);
        assertThat(call(RAFT, "10.0.0.9")).isEqualTo(403);
        assertThat(refusals.recent())
                .map(refusal -> refusal.peer() + " " + refusal.path())
                .containsExactly("10.0.0.2:8848 " + RAFT);
        nanos += Duration.ofSeconds(31).toNanos();
        assertThat(refusals.recent()).isEmpty();
    }

    @Test
    void onlyMembersMayCallTheRaft() throws Exception {
        assertThat(call(RAFT, "10.0.0.2")).isEqualTo(200);
        assertThat(call(RAFT, "10.0.0.9")).isEqualTo(403);
        assertThat(call("/nacos/v1/ns/instance", "10.0.0.9")).isEqualTo(200);
    }

    @Test
    void onlyMembersMayExchangeEphemeralInstances() throws Exception {
        for (String path :
                List.of(
                        "/nacos/v1/ns/distro/datum",
                        "/nacos/v1/ns/distro/datums",
                        "/nacos/v1/ns/distro/checksum",
                        HttpLeaseTransport.PATH)) {
            assertThat(call(path, "10.0.0.2")).as(path).isEqualTo(200);
            assertThat(call(path, "10.0.0.9")).as(path).isEqualTo(403);
        }
    }

    /** Its history is another: a vote or a beat of it would end in one of the two deleted. */
    @Test
    void aMemberOfAnotherClusterMayAskButNotTakePart() throws Exception {
        headers.put(Belonging.HEADER, "1f-2");
        assertThat(call(RAFT, "10.0.0.2")).isEqualTo(403);
        assertThat(call("/catamaran/v1/internal/seal", "10.0.0.2")).isEqualTo(403);
        assertThat(call("/nacos/v1/core/cluster/report", "10.0.0.2")).isEqualTo(200);
        method = "GET";
        assertThat(call("/catamaran/v1/internal/seat", "10.0.0.2")).isEqualTo(200);
        method = "POST";
        for (String known : List.of("1f-1", "", Belonging.JOINED)) {
            headers.put(Belonging.HEADER, known);
            assertThat(call(RAFT, "10.0.0.2")).as("of cluster %s", known).isEqualTo(200);
        }
    }

    /** Real servers tell everybody, and scripts of operators rely on it. */
    @Test
    void everybodyMayAskWhoLeadsButChangeNothing() throws Exception {
        method = "GET";
        assertThat(call("/nacos/v1/ns/raft/leader", "10.0.0.9")).isEqualTo(200);
        assertThat(call("/nacos/v1/ns/raft/state", "10.0.0.9")).isEqualTo(200);
        assertThat(call("/nacos/v1/ns/raft/datum", "10.0.0.9")).isEqualTo(403);
        method = "PUT";
        assertThat(call("/nacos/v1/ns/raft/leader", "10.0.0.9")).isEqualTo(403);
    }

    /** A container that is started again has another address under the same name. */
    @Test
    void aMemberWhoseNameHasAnotherAddressIsLetInSoon() throws Exception {
        names.put("two", List.of("10.0.0.7"));
        assertThat(call(RAFT, "10.0.0.7")).as("just looked up").isEqualTo(403);
        nanos += Duration.ofSeconds(6).toNanos();
        assertThat(call(RAFT, "10.0.0.7")).isEqualTo(200);
        assertThat(call(RAFT, "10.0.0.2")).isEqualTo(403);
    }

    @Test
    void aStrangerDoesNotMakeThisMemberLookUpNamesAllTheTime() throws Exception {
        int before = looks;
        nanos += Duration.ofSeconds(6).toNanos();
        for (int i = 0; i < 100; i++) {
            assertThat(call(RAFT, "10.0.0.9")).isEqualTo(403);
        }
        assertThat(looks - before).isEqualTo(3 * MEMBERS.size());
    }

    @Test
    void callsOfOneAddressThatAreOpenAtOnceAreBounded() throws Exception {
        ConcurrentCallLimiter calls = new ConcurrentCallLimiter(3);
        assertThat(nested(calls, 3)).containsExactly(200, 200, 200);
        assertThat(nested(calls, 4)).containsExactly(503, 200, 200, 200);
        assertThat(calls.open("10.0.0.1")).isZero();
    }

    /** Calls each of which comes while the one before it is open; the last one's answer first. */
    private List<Integer> nested(ConcurrentCallLimiter calls, int depth) throws Exception {
        List<Integer> answers = new ArrayList<>();
        pass(calls, depth, answers);
        return answers;
    }

    private void pass(ConcurrentCallLimiter calls, int depth, List<Integer> answers)
            throws IOException, ServletException {
        int[] status = {200};
        calls.pass(
                "10.0.0.1",
                request(RAFT, "10.0.0.1"),
                response(status),
                (request, response) -> {
                    if (depth > 1) {
                        pass(calls, depth - 1, answers);
                    }
                });
        answers.add(status[0]);
    }

    private int call(String path, String source) throws IOException, ServletException {
        int[] status = {200};
        FilterChain passes = (request, response) -> {};
        filter.doFilter(request(path, source), response(status), passes);
        return status[0];
    }

    private HttpServletRequest request(String path, String source) {
        return (HttpServletRequest)
                Proxy.newProxyInstance(
                        MemberFilterTest.class.getClassLoader(),
                        new Class<?>[] {HttpServletRequest.class},
                        (proxy, call, arguments) ->
                                switch (call.getName()) {
                                    case "getServletPath", "getRequestURI" -> path;
                                    case "getRemoteAddr" -> source;
                                    case "getMethod" -> method;
                                    case "getHeader" -> headers.get((String) arguments[0]);
                                    case "isAsyncStarted" -> false;
                                    default -> throw new AssertionError(call);
                                });
    }

    private HttpServletResponse response(int[] status) {
        return (HttpServletResponse)
                Proxy.newProxyInstance(
                        MemberFilterTest.class.getClassLoader(),
                        new Class<?>[] {HttpServletResponse.class},
                        (proxy, method, arguments) -> {
                            switch (method.getName()) {
                                case "setStatus" -> status[0] = (int) arguments[0];
                                case "getWriter" -> {
                                    return new PrintWriter(new StringWriter());
                                }
                                case "setContentType" -> {}
                                case "setHeader" ->
                                        answered.add(arguments[0] + ": " + arguments[1]);
                                default -> throw new AssertionError(method);
                            }
                            return null;
                        });
    }
}
