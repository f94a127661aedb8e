package dev.catamaran.tool.schema;

import static dev.catamaran.tool.schema.DefaultNamespaceSync.conflicts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.config.LastModified;
import dev.catamaran.tool.schema.DefaultNamespaceSync.Pair;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultNamespaceSyncTest {
    private static final LastModified EARLY = new LastModified("nacos", 1_000);
    private static final LastModified LATE = new LastModified("nacos", 2_000);
    private static final LastModified COPY =
            new LastModified(DefaultNamespaceSync.COPY_AUTHOR, 1_000);

    @Test
    void aConfigWrittenAtNacos3AndAgainAfterTheRollbackIsNoConflict() {
        assertThat(
                        conflicts(
                                List.of(
                                        new Pair("untouched", false, EARLY, COPY),
                                        new Pair("both", true, LATE, EARLY))))
                .isEmpty();
    }

    @Test
    void withoutSqlAConfigWrittenAtBothReleasesAndADeletedOneAreNamed() {
        Pair untouched = new Pair("untouched", false, EARLY, COPY);
        List<Pair> pairs =
                List.of(
                        untouched,
                        new Pair("both", true, LATE, EARLY),
                        new Pair("copied", true, LATE, COPY));
        assertThat(DefaultNamespaceSync.conflictsWithoutSync(pairs, List.of("gone")))
                .containsExactly("both", "gone (deleted, and would return)");
        assertThat(DefaultNamespaceSync.conflictsWithoutSync(List.of(), List.of("a user's own")))
                .isEmpty();
    }

    @Test
    void anOutdatedCopyIsNoConflict() {
        assertThat(conflicts(List.of(new Pair("copied", true, LATE, COPY)))).isEmpty();
    }

    @Test
    void aUsersRowInPublicIsAConflictIfItIsNewerOrNacos3HasNeverRun() {
        assertThat(
                        conflicts(
                                List.of(
                                        new Pair("old", true, LATE, EARLY),
                                        new Pair("same", false, LATE, EARLY))))
                .containsExactly("old");
        assertThat(
                        conflicts(
                                List.of(
                                        new Pair("untouched", false, EARLY, COPY),
                                        new Pair("newer", true, EARLY, LATE))))
                .containsExactly("newer");
    }
}
