package dev.catamaran.server.member.lookup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.member.ListSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DNS leaves out a member that is being restarted, and one that has left, in the same way. */
class DnsSeededListTest {

    private static final String A = "nacos-0.nacos:8848";
    private static final String B = "nacos-1.nacos:8848";
    private static final String C = "nacos-2.nacos:8848";

    @TempDir Path home;

    private String told = A + "\n" + B;

    private DnsSeededList list() {
        ListSource dns =
                new ListSource() {
                    @Override
                    public String read() {
                        return told;
                    }

                    @Override
                    public Duration pause() {
                        return Duration.ZERO;
                    }
                };
        return new DnsSeededList(new CachedList(dns, home, 8848), home, A);
    }

    @Test
    void dnsTellsTheFirstListAndOrdersChangeIt() throws IOException {
        assertThat(list().first().lines()).containsExactly(A, B);
        CachedList.keep(home, List.of(A, B));

        told = A;
        assertThat(list().first().lines()).containsExactly(A, B);
        assertThat(list().read().lines()).containsExactly(A, B);

        assertThat(list().isOurs()).isTrue();
        list().edit(C, true);
        list().edit(B, false);
        assertThat(list().first().lines()).containsExactly(A, C);
    }

    @Test
    void aHomeThatWasAloneOrAnothersKnowsNoCluster() throws IOException {
        CachedList.keep(home, List.of(A));
        assertThat(list().first().lines()).containsExactly(A, B);

        CachedList.keep(home, List.of(B, C));
        assertThat(list().first().lines()).containsExactly(A, B);
    }

    @Test
    void whatDnsSaysLaterIsToldWithTheOrderThatIsDue() throws IOException {
        CachedList.keep(home, List.of(A, B));
        DnsSeededList list = list();
        assertThat(list.remark()).isEmpty();

        told = String.join("\n", A, B, C);
        assertThat(list.remark().orElseThrow()).contains(C, "order join");
        list.edit(C, true);
        assertThat(list.remark()).isEmpty();

        told = String.join("\n", A, C);
        assertThat(list.remark().orElseThrow()).contains(B, "order leave");
        told = "";
        assertThat(list.remark()).isEmpty();
        assertThat(list.read().lines()).containsExactly(A, B, C);
    }
}
