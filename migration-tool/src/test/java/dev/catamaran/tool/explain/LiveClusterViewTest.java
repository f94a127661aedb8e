package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who belongs to a running cluster, and how its raft groups stand. */
class LiveClusterViewTest {
    private static final String A = "http://10.0.0.1:8848";
    private static final String B = "http://10.0.0.2:8848";
    private static final String STATUS = "/catamaran/v1/status";

    private final CapturedAnswers answers = new CapturedAnswers();

    @ParameterizedTest
    @CsvSource({
        "leader-not-known,raft-views-differ",
        "voters-differ,raft-views-differ",
        "left-behind,raft-member-left-behind",
        "no-leader,group-without-leader",
        "no-majority,group-without-leader"
    })
    void namesOnceWhatMembersOfOursSeeWrongWithTheirGroups(String trouble, String id) {
        ours(A, trouble);
        ours(B, trouble);

        assertThat(found(A))
                .singleElement()
                .satisfies(
                        finding -> {
                            assertThat(finding.id()).isEqualTo(id);
                            assertThat(finding.evidence()).containsExactly("g: seen");
                            assertThat(finding.remedy()).containsExactly("mend");
                        });
    }

    @Test
    void takesGroupsThatWaitForRealServersToBeReplacedForNoFault() {
        ours(A, "no-majority");
        answer(
                B + "/nacos/v1/core/cluster/nodes",
                "{'data':[{'address':'10.0.0.1:8848'},{'address':'10.0.0.2:8848'}]}");

        assertThat(found(A)).isEmpty();
    }

    @Test
    void countsAMemberOnceThatIsAskedThroughALoadBalancer() {
        String status =
                "{'phase':'LEGACY','members':[{'address':'10.0.0.1:8848','self':true},{'address':'10.0.0.2:8848'}]}";
        answer("http://balancer:8848" + STATUS, status);
        answer(A + STATUS, status);

        assertThat(found("http://balancer:8848"))
                .extracting(Finding::what)
                .anyMatch(what -> what.startsWith("only 1 of 2 members answer"));
    }

    @Test
    void comparesTheListsOfServersBefore13() {
        String first = "{'ip':'10.0.0.1','servePort':8848,'alive':true,'key':'10.0.0.1:8848'}";
        String second = first.replace("10.0.0.1", "10.0.0.2");
        answer(A + "/nacos/v1/ns/operator/servers", "{'servers':[" + first + "," + second + "]}");
        answer(B + "/nacos/v1/ns/operator/servers", "{'servers':[" + second + "]}");

        assertThat(found(A)).extracting(Finding::id).containsExactly("lists-differ");
    }

    @Test
    void namesALineOfAListThatIsNoAddress() {
        answer(
                A + "/nacos/v1/core/cluster/nodes",
                "{'data':[{'address':'10.0.0.1:8848'},{'address':'${PEER}:8848'}]}");

        assertThat(found(A))
                .anyMatch(
                        one ->
                                one.node().equals("${PEER}:8848")
                                        && one.what().contains("no address"));
    }

    @Test
    void saysThatItHasNotSeenTheListOfAServer() {
        answer(A + "/nacos/v1/console/server/state", "{'version':'2.4.3'}");

        assertThat(found(A)).extracting(Finding::id).containsExactly("list-not-read");
    }

    private void ours(String base, String trouble) {
        answer(
                base + STATUS,
                "{'phase':'LEGACY','members':[{'address':'10.0.0.1:8848'},{'address':'10.0.0.2:8848'}]}");
        answer(
                base + "/catamaran/v1/raft",
                "{'groups':[{'name':'g','of':'catamaran','troubles':[{'id':'"
                        + trouble
                        + "','what':'seen','do':'mend'}]}]}");
    }

    private void answer(String url, String json) {
        answers.with(url, json.replace('\'', '"'));
    }

    private List<Finding> found(String base) {
        return Explained.ofLive(new LiveReader(answers).read(List.of(URI.create(base)))).findings();
    }
}
