package dev.catamaran.it.writers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.members.ClusterStatus;
import dev.catamaran.tool.members.MemberApi;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The digests that members of ours have of all their records; real servers have none. */
public final class Digests {

    private static final Duration SETTLED = Duration.ofMinutes(4);

    private Digests() {}

    /** Every store that the phase keeps up has the same digest on all members. Nobody may write. */
    public static void assertEqual(List<String> members) {
        try (MemberApi api = new MemberApi()) {
            await("one digest on " + members)
                    .atMost(SETTLED)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(of(api, members)).hasSize(1).doesNotContain(""));
        }
    }

    private static Set<String> of(MemberApi api, List<String> members) throws IOException {
        Set<String> digests = new TreeSet<>();
        for (String member : members) {
            ClusterStatus status = api.status(member);
            if (status.phase() != Phase.FINALIZED) {
                digests.add(status.legacyDigest());
            }
            if (status.phase() != Phase.LEGACY) {
                digests.add(status.jraftDigest());
            }
        }
        return digests;
    }
}
