package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemberListTextTest {

    @Test
    void readsWhatRealServersRead() {
        String text =
                """
                \uFEFF# production
                10.0.0.3:8848,10.0.0.1   # two of them
                  nacos-2.internal:8858 ,

                # 10.0.0.9:8848
                """;

        MemberListText read = MemberListText.ofFile(text, 8850, "cluster.conf");

        assertThat(read.addresses())
                .containsExactly("10.0.0.1:8850", "10.0.0.3:8848", "nacos-2.internal:8858");
        assertThat(read.problems()).isEmpty();
    }

    @Test
    void namesEachLineThatIsNoAddressAndEachDouble() {
        MemberListText read =
                MemberListText.ofFile("a:8848\nb:88\na:8848\nc d:8848\nb:x", 8848, "FILE");

        assertThat(read.addresses()).containsExactly("a:8848");
        assertThat(read.problems())
                .hasSize(4)
                .allMatch(problem -> problem.contains("FILE"))
                .anyMatch(problem -> problem.contains("'b:88' in FILE is not IP:PORT"))
                .anyMatch(problem -> problem.contains("a:8848 stands twice"));
    }

    /** The problems go into the status and the log. */
    @Test
    void tellsOfAWholeWebPageInAFewLines() {
        String page = "<b>".repeat(10_000) + "\n" + "<p>sorry</p>\n".repeat(999);

        String told = String.join("; ", MemberListText.ofFile(page, 8848, "URL").problems());

        assertThat(told.length()).isLessThan(1_000);
        assertThat(told).contains("<p>sorry</p>", "995 more");
    }

    @Test
    void readsIpv6AddressesAndDropsInvisibleSpaces() {
        MemberListText read =
                MemberListText.ofFile("[::1]:8848\u00a0\n\u3000[fd00::2]\n", 8850, "FILE");

        assertThat(read.addresses()).containsExactly("[::1]:8848", "[fd00::2]:8850");
        assertThat(read.problems()).isEmpty();
    }

    @Test
    void namesTheCauseWhereAnEntryLooksRight() {
        assertThat(
                        MemberListText.ofFile(
                                        "nacos_1:8848\na\uff1a8848\n::1:8848\n[1:2]:8848",
                                        8848,
                                        "FILE")
                                .problems())
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("underscore"),
                        problem -> assertThat(problem).contains("U+FF1A"),
                        problem -> assertThat(problem).contains("IPv6 in brackets"),
                        problem -> assertThat(problem).contains("[1:2]"));
    }
}
