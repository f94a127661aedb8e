package dev.catamaran.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Sources that are away, empty, torn, doubled or answer something else, in any order: a member
 * lives by a good list all the time, changes it by one member at most, and says why it does not
 * take what is written.
 */
class ListStormTest {

    private static final String SELF = "10.0.0.1:8848";
    private static final int STORMS = 300;
    private static final int LOOKS = 40;

    private static final List<String> GARBAGE =
            List.of(
                    "",
                    "\n\n# nobody\n",
                    "<html><body>502 Bad Gateway</body></html>",
                    "{\"code\":500,\"message\":\"caused: server is DOWN now\"}",
                    SELF + "\n" + SELF + "\n",
                    SELF + "\n10.0.0.2:884",
                    SELF + ",10.0.0.2:8848:8848",
                    "10.0.0.2:8848\n10.0.0.3:8848\n",
                    "\u0000\u0001\u0002",
                    SELF + "\n10.0.0.2:99999\n");

    /** Says something else at each turn, and that twice. */
    private static final class Storm implements ListSource {

        private final Random random;
        private String said = "";

        Storm(long seed) {
            random = new Random(seed);
        }

        void turn() {
            int kind = random.nextInt(3);
            if (kind == 0) {
                said = GARBAGE.get(random.nextInt(GARBAGE.size()));
            } else {
                List<String> some = new ArrayList<>(List.of(SELF));
                for (int i = 2; i <= 4; i++) {
                    if (random.nextBoolean()) {
                        some.add("10.0.0." + i + ":8848");
                    }
                }
                String whole = String.join("\n", some) + "\n";
                // cut off somewhere, as a disk that is full leaves it
                int end = random.nextInt(4) == 0 ? random.nextInt(whole.length()) : whole.length();
                said = whole.substring(0, end);
            }
        }

        @Override
        public String read() throws IOException {
            if (random.nextInt(8) == 0) {
                throw new IOException("Connection refused");
            }
            return said;
        }

        @Override
        public Duration pause() {
            return Duration.ofSeconds(1);
        }

        @Override
        public String toString() {
            return "storm";
        }
    }

    @Test
    void aMemberLivesByAGoodListWhateverItsSourceSays() {
        int changes = 0;
        for (long seed = 0; seed < STORMS; seed++) {
            MemberPlan plan = new MemberPlan(SELF, Set.of(), false, false, "");
            MemberList list = new MemberList(plan.of(List.of(SELF, "10.0.0.2:8848")));
            Storm storm = new Storm(seed);
            try (MemberListWatch watch =
                    new MemberListWatch(
                            list,
                            plan,
                            storm,
                            () -> new TreeMap<>(),
                            comer -> Optional.empty(),
                            left -> List.of(),
                            left -> false)) {
                for (int look = 0; look < LOOKS; look++) {
                    List<String> before = list.get().listed();
                    if (look % 3 == 0) {
                        storm.turn();
                    }
                    watch.look();
                    changes += judge(before, list, storm, "seed " + seed + " look " + look);
                }
            }
        }
        assertThat(changes).isGreaterThan(STORMS);
    }

    private static int judge(List<String> before, MemberList list, Storm storm, String where) {
        List<String> now = list.get().listed();
        assertThat(now).as(where).contains(SELF).doesNotHaveDuplicates();
        assertThat(now).as(where).allMatch(MemberListText::isAddress);
        Set<String> either = new HashSet<>(before);
        either.addAll(now);
        Set<String> both = new HashSet<>(before);
        both.retainAll(now);
        assertThat(either.size() - both.size()).as(where).isLessThanOrEqualTo(1);
        if (!now.equals(before)) {
            assertThat(MemberListText.ofFile(storm.said, 8848, "it").addresses())
                    .as(where)
                    .isEqualTo(now);
            assertThat(list.refused()).as(where).isEmpty();
        }
        return now.equals(before) ? 0 : 1;
    }
}
