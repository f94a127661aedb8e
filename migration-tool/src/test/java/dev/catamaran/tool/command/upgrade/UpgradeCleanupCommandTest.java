package dev.catamaran.tool.command.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.platform.Cleanup.Kind;
import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import java.util.List;
import org.junit.jupiter.api.Test;

class UpgradeCleanupCommandTest {

    @Test
    void theTableHasHeadingsAndSaysWhyAFileIsKept() {
        Leftover program = new Leftover("nacos-1", Kind.PROGRAMS, false, 80, "/a");
        List<Leftover> found =
                List.of(
                        program,
                        new Leftover("nacos-10", Kind.OLD_RELEASE, false, 0, "/b"),
                        new Leftover("nacos-10", Kind.WAY_BACK, false, 7, "/c"),
                        new Leftover("nacos-10", Kind.SECRETS, true, 0, "/d"));

        assertThat(UpgradeCleanupCommand.table(found, List.of(program)))
                .containsExactly(
                        "Action Node     Kind            Size  Path",
                        "remove nacos-1  programs       80 MB  /a",
                        "keep   nacos-10 old-release           /b (--old-release removes it)",
                        "keep   nacos-10 rollback        7 MB  /c (--backups --old-release removes"
                                + " it)",
                        "keep   nacos-10 secrets               /d (in use)");
    }

    @Test
    void withoutLeftoversThereAreNoHeadings() {
        assertThat(UpgradeCleanupCommand.table(List.of(), List.of())).isEmpty();
    }
}
