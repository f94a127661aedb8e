package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Live clusters behind port mappings, on IPv6, standalone, and with records that need mending. */
class DeploymentsTest {

    private static final List<String> INSIDE =
            List.of("nacos_1:8848", "nacos_2:8848", "nacos_3:8848");

    private final CapturedAnswers answers = new CapturedAnswers();

    @Test
    void aClusterBehindPortMappingsIsCountedOnce() {
        for (int i = 0; i < 3; i++) {
            server("localhost:1884" + i, INSIDE.get(i), INSIDE);
        }

        Explained explained = explain("localhost:18840", "localhost:18841", "localhost:18842");

        assertThat(explained.live()).hasSize(3);
        assertThat(explained.findings()).isEmpty();
    }

    @Test
    void membersOfAnotherNetworkAreNotTakenForALostMajority() {
        server("localhost:18840", INSIDE.get(0), INSIDE);

        Explained explained = explain("localhost:18840");

        assertThat(explained.findings())
                .extracting(one -> one.id() + " " + one.node())
                .containsExactly(
                        "member-not-reached nacos_2:8848", "member-not-reached nacos_3:8848");
        assertThat(explained.isComplete()).isFalse();
    }

    @Test
    void aServerThatAnswersAtTwoAddressesIsExaminedAtItsOwn() {
        List<String> list = List.of("[::1]:8848");
        server("balancer:80", list.get(0), list);
        server(list.get(0), list.get(0), list);

        assertThat(explain("balancer:80").live())
                .singleElement()
                .satisfies(
                        node -> {
                            assertThat(node.address()).isEqualTo("[::1]:8848");
                            assertThat(node.deployment().aliases()).containsExactly("balancer:80");
                        });
    }

    @Test
    void anIpv6MemberThatIsListedWithoutBracketsIsAsked() {
        List<String> list = List.of("fd00::1:8848", "fd00::2:8848");
        server("[fd00::1]:8848", list.get(0), list);
        server("[fd00::2]:8848", list.get(1), list);

        Explained explained = explain("[fd00::1]:8848");

        assertThat(explained.live())
                .extracting(LiveNode::address)
                .containsExactly("[fd00::1]:8848", "[fd00::2]:8848");
        assertThat(explained.findings()).isEmpty();
    }

    @Test
    void aStandaloneServerDoesNotLeadToWhoeverHasItsAddressHere() {
        server("localhost:18840", "127.0.0.1:8848", List.of("127.0.0.1:8848"));
        server("127.0.0.1:8848", "127.0.0.1:8848", INSIDE);
        answers.with(
                "http://localhost:18840/nacos/v1/console/server/state",
                "{\"standalone_mode\":\"standalone\"}");

        Explained explained = explain("localhost:18840");

        assertThat(explained.live())
                .extracting(LiveNode::address)
                .containsExactly("localhost:18840");
        assertThat(explained.findings()).isEmpty();
    }

    @Test
    void namesStoredRecordsThatAreUnreadableOrTooLarge() {
        answers.with(
                "http://m:8848/catamaran/v1/status",
                """
                {"phase":"LEGACY","recordProblems":{"count":3,"records":[
                {"rule":"record-unreadable","record":"public##G@@broken","what":"bad JSON","advice":"remove it"},
                {"rule":"record-too-large","record":"public##G@@too-fat","what":"2.2 MB","advice":"shorten it"}]}}
                """);

        Explained explained = explain("m:8848");

        assertThat(explained.findings())
                .extracting(Finding::id)
                .containsExactly("records-unreadable", "records-not-convertible");
        assertThat(ExplainedText.of(explained))
                .contains(
                        "G@@broken: bad JSON",
                        "G@@too-fat: 2.2 MB",
                        "shorten it",
                        "1 more records");
        assertThat(explained.needsAction()).isTrue();
    }

    private void server(String asked, String self, List<String> list) {
        String member =
                "{\"address\":\"%s\",\"state\":\"UP\",\"extendInfo\":{\"version\":\"1.4.6\"}}";
        answers.with(
                        "http://" + asked + "/nacos/v1/core/cluster/nodes",
                        list.stream()
                                .map(member::formatted)
                                .collect(Collectors.joining(",", "{\"data\":[", "]}")))
                .with(
                        "http://" + asked + "/nacos/v1/core/cluster/self",
                        "{\"data\":" + member.formatted(self) + "}");
    }

    private Explained explain(String... addresses) {
        Stream<URI> given = Arrays.stream(addresses).map(one -> URI.create("http://" + one));
        return Explained.ofLive(new LiveReader(answers).read(given.toList()));
    }
}
