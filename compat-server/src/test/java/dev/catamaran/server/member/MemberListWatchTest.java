package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.server.member.lookup.ListFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberListWatchTest {

    private static final String A = "10.0.0.1:8848";
    private static final String B = "10.0.0.2:8848";
    private static final String C = "10.0.0.3:8848";

    @TempDir Path folder;

    private final MemberPlan plan = new MemberPlan(A, Set.of(), false, false, "");
    private final MemberList list = new MemberList(plan.of(List.of(A, B)));
    private final List<List<String>> told = new ArrayList<>();
    private final SortedMap<String, List<String>> othersGoBy = new TreeMap<>();
    private final Map<String, String> apart = new HashMap<>();
    private final List<String> keepers = new ArrayList<>();
    private final List<String> needed = new ArrayList<>();
    private MemberListWatch watch;

    private void write(String text) throws IOException {
        Files.writeString(folder.resolve("cluster.conf"), text);
    }

    private void look(int times) {
        if (watch == null) {
            watch =
                    new MemberListWatch(
                            list,
                            plan,
                            new ListFile(folder.resolve("cluster.conf"), 8848),
                            () -> othersGoBy,
                            comer -> Optional.ofNullable(apart.get(comer)),
                            left -> keepers,
                            needed::contains);
            list.onChange(next -> told.add(next.listed()));
        }
        for (int i = 0; i < times; i++) {
            watch.look();
        }
    }

    @AfterEach
    void close() {
        watch.close();
    }

    @Test
    void aTextCountsOnceItHasStoodForTwoLooks() throws IOException {
        write(A + "\n" + B + "\n" + C + "\n");
        look(1);
        assertThat(list.get().listed()).containsExactly(A, B);

        look(3);
        assertThat(list.get().listed()).containsExactly(A, B, C);
        assertThat(told).containsExactly(List.of(A, B, C));
    }

    @Test
    void theNextChangeIsTakenByItselfOnceTheOthersHaveMadeTheLast() throws IOException {
        othersGoBy.put(B, List.of(B));
        write(A + "\n" + B + "\n" + C + "\n");
        look(2);
        assertThat(list.get().listed()).containsExactly(A, B);
        assertThat(list.refused().orElseThrow()).contains(B + " uses neither");

        othersGoBy.clear();
        look(1);
        assertThat(list.get().listed()).containsExactly(A, B, C);
        assertThat(list.refused()).isEmpty();
    }

    @Test
    void theLastGoodListStaysAndSaysWhyUntilTheFileIsWellAgain() throws IOException {
        write("");
        look(2);
        assertThat(list.refused().orElseThrow()).contains("cluster.conf").contains("names nobody");

        Files.delete(folder.resolve("cluster.conf"));
        look(1);
        assertThat(list.refused().orElseThrow()).contains("cannot be read");
        assertThat(list.get().listed()).containsExactly(A, B);

        write(A + "," + B);
        look(2);
        assertThat(list.refused()).isEmpty();
        assertThat(told).isEmpty();
    }

    @Test
    void aMemberWhoseHostHasNoAddressIsNotTaken() throws IOException {
        write(A + "\n" + B + "\nnobody.invalid:8848\n");
        look(2);

        assertThat(list.get().listed()).containsExactly(A, B);
        assertThat(list.refused().orElseThrow()).contains("nobody.invalid:8848 has no address");
    }

    @Test
    void aMemberOfAnotherClusterIsNotTakenUntilItHasBegunAnew() throws IOException {
        apart.put(C, C + " belongs to another");
        write(A + "\n" + B + "\n" + C + "\n");
        look(2);
        assertThat(list.get().listed()).containsExactly(A, B);
        assertThat(list.refused().orElseThrow()).contains(C + " belongs to another");

        apart.clear();
        look(1);
        assertThat(list.get().listed()).containsExactly(A, B, C);
    }

    /** One wrong file would cut two members off from each other, and stop all writes. */
    @Test
    void aMemberThatAnswersIsLetGoOnceTheOthersLetItGo() throws IOException {
        keepers.add(C);
        write(A + "\n");
        look(2);
        assertThat(list.get().listed()).containsExactly(A, B);
        assertThat(list.refused().orElseThrow()).contains("lacks " + B, "put it back", C);
        assertThat(list.struck()).contains(B);

        keepers.clear();
        look(1);
        assertThat(list.get().listed()).containsExactly(A);
        assertThat(list.struck()).isEmpty();
    }

    /** It looks like one that came and one that left. */
    @Test
    void aMemberThatIsWrittenInAnotherWayIsNamedAsTheCause() throws IOException {
        String byAddress = "127.0.0.1:8848";
        MemberPlan own = new MemberPlan(A, Set.of(), false, false, "");
        MemberList mine = new MemberList(own.of(List.of(A, byAddress)));
        write(A + "\nlocalhost:8848\n");
        watch =
                new MemberListWatch(
                        mine,
                        own,
                        new ListFile(folder.resolve("cluster.conf"), 8848),
                        () -> othersGoBy,
                        comer -> Optional.empty(),
                        left -> List.of(),
                        left -> false);
        watch.look();
        watch.look();

        assertThat(mine.refused().orElseThrow())
                .contains(byAddress + " and localhost:8848 are one member")
                .doesNotContain("more than one");
    }

    @Test
    void aMemberThatComesUnderAnotherNameOfAnOldOneIsRefused() throws IOException {
        String byName = "localhost:8848";
        String byAddress = "127.0.0.1:8848";
        MemberPlan own = new MemberPlan(byAddress, Set.of(), false, false, "");
        MemberList mine = new MemberList(own.of(List.of(byAddress)));
        write(byAddress + "\n" + byName + "\n");
        watch =
                new MemberListWatch(
                        mine,
                        own,
                        new ListFile(folder.resolve("cluster.conf"), 8848),
                        () -> othersGoBy,
                        comer -> Optional.empty(),
                        left -> List.of(),
                        left -> false);
        watch.look();
        watch.look();

        assertThat(mine.get().listed()).containsExactly(byAddress);
        assertThat(mine.refused().orElseThrow())
                .contains(byName, byAddress, "are one member", "list it once");
    }

    @Test
    void aMemberIsLetGoOnceThoseThatStayHaveAMajorityWithoutIt() throws IOException {
        needed.add(B);
        write(A + "\n");
        look(2);
        assertThat(list.get().listed()).containsExactly(A, B);
        assertThat(list.refused().orElseThrow()).contains("lacks " + B, "no majority");

        needed.clear();
        look(1);
        assertThat(list.get().listed()).containsExactly(A);
    }
}
