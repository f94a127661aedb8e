package dev.catamaran.tool.derby;

import static dev.catamaran.tool.jraftdisk.ConfigGroupFixture.withPublish;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ReplicaCheckTest {

    @Test
    void trustsOnlyAMajorityThatHasAppliedItsLogs(@TempDir Path folder) throws Exception {
        Path first = withPublish(DerbyHomes.create(folder.resolve("1")), "small", "x ");
        Path second = withPublish(DerbyHomes.create(folder.resolve("2")), "small", "x ");
        Path behind = withPublish(DerbyHomes.create(folder.resolve("3")), "small", "newer");

        assertThat(doubts(first, second)).isEmpty();
        assertThat(doubts(first, first)).containsExactly("too-few-homes");
        assertThat(doubts(first, behind)).containsExactly("behind-the-log");
    }

    private static List<String> doubts(Path... homes) throws IOException {
        try (DerbySource source = DerbySource.open(List.of(homes))) {
            return source.doubts().stream().map(Finding::code).toList();
        }
    }
}
