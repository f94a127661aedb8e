package dev.catamaran.registry.home;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.home.StackChoice.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackChoiceTest {

    @ParameterizedTest
    @CsvSource({
        "UNSET, ANY, false, true, JRAFT",
        "ABSENT, CLUSTER_OF_2_0, false, true, JRAFT",
        "UNSET, CLUSTER_OF_2_0, true, true, LEGACY",
        "UNSET, ANY, true, true, UNKNOWN",
        "UNSET, STANDALONE, true, true, JRAFT_BESIDE_UNREAD_LEGACY",
        "UPGRADED, ANY, true, true, JRAFT",
        "UPGRADED, ANY, true, false, LEGACY_HIDDEN",
        "DOWNGRADED, ANY, true, true, LEGACY",
        "DOWNGRADED, ANY, false, true, JRAFT_HIDDEN",
        "DOWNGRADED, WITHOUT_LEGACY, true, true, JRAFT_BESIDE_UNREAD_LEGACY",
        "ABSENT, WITHOUT_LEGACY, true, false, LEGACY_HIDDEN",
        "DAMAGED, ANY, false, true, UNKNOWN"
    })
    void followsTheServer(
            UpgradeFlag flag, Server server, boolean legacy, boolean groups, StackChoice choice) {
        assertThat(StackChoice.of(flag, server, legacy, groups)).isEqualTo(choice);
    }

    @Test
    void neverChoosesAnEmptyStackBesideAFullOne() {
        for (UpgradeFlag flag : UpgradeFlag.values()) {
            for (Server server : Server.values()) {
                assertThat(StackChoice.of(flag, server, true, false))
                        .isIn(StackChoice.LEGACY, StackChoice.LEGACY_HIDDEN, StackChoice.UNKNOWN);
                assertThat(StackChoice.of(flag, server, false, true))
                        .isIn(StackChoice.JRAFT, StackChoice.JRAFT_HIDDEN, StackChoice.UNKNOWN);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'#Mon Jan 05 10:00:00 CST 2026\r\n', UNSET",
        "'#Mon Jan 05 10:00:00 UTC 2026\nupgraded=true\n\n', UPGRADED",
        "'\uFEFFupgraded = false', DOWNGRADED",
        "'', DAMAGED",
        "'#Mon Jan 05 10:00:00 UTC 2026\nupgraded=tr', DAMAGED",
        "'#Mon Jan 05 10:00:00 UTC 2026\nupgr', DAMAGED"
    })
    void readsTheFlag(String file, UpgradeFlag flag) {
        assertThat(UpgradeFlag.of(file.getBytes(UTF_8))).isEqualTo(flag);
    }
}
