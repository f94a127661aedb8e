package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.live.CommandProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code node.sh} as an unprivileged user with umask 077, over stand-ins for sudo and
 * systemctl.
 */
class NodeScriptTest {
    /** Like the real one, its disable also removes a linked unit file. */
    private static final String SYSTEMCTL =
            """
            systemctl() {
                local units=$system_root/etc/systemd/system name=${*: -1}.service
                [ "$1" != "${broken:-}" ] || return 1
                [[ $1 != "${ignored:-}" && $1 != daemon-reload ]] || return 0
                [ -e "$units/$name" ] || { [ "$1" = show ] && echo LoadState=not-found; return; }
                case $1 in
                show) echo LoadState=loaded ;;
                is-enabled) [ -L "$units/a.wants/$name" ] && echo enabled || { echo disabled; return 1; } ;;
                is-active) echo inactive; return 3 ;;
                start) cat "$system_root/run/systemd/system/$name.d"/* || true ;;
                enable) ln -sf "../$name" "$units/a.wants/" ;;
                disable) find "$units" -name "$name" -type l -delete ;;
                stop) echo begins >>"$dir/stops"; sleep "${slow:-0}"; echo ends >>"$dir/stops" ;;
                esac
            }
            sudo() { shift; "$@"; }
            """;

    private static final String UNITS = "etc/systemd/system/";

    @TempDir Path root;

    @BeforeEach
    void install() throws Exception {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        prepare(
                "mkdir -p nacos/conf upgrade/nacos1 etc/cron.d $units/a.wants; :"
                        + " >$units/nacos.service; systemctl enable nacos");
    }

    private CommandProcess.Output bash(String script) throws IOException, InterruptedException {
        String variables =
                """
                umask 077
                system_root=$PWD TMPDIR=$PWD units=$PWD/etc/systemd/system user=$(id -un) unit=nacos suffix= port=1
                home=$PWD/nacos dir=$PWD/upgrade nacos2=$PWD/nacos-2 java=$PWD/java
                """;
        List<String> command =
                new ArrayList<>(List.of("bash", "-c", variables + SYSTEMCTL + script));
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(
                    0, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
        }
        return CommandProcess.capture(
                new ProcessBuilder(command).directory(root.toFile()),
                CommandProcess.Input.NONE,
                Duration.ofMinutes(1));
    }

    private void prepare(String script) throws Exception {
        CommandProcess.Output output = bash(script);
        assertThat(output.exitCode()).as(output.error()).isZero();
    }

    private static String action(String words) {
        return "(set -- " + words + "\n" + Ssh.resource("node.sh") + ")";
    }

    @Test
    void aLinkedUnitSurvivesItsStopAndIsEnabledAgain() throws Exception {
        prepare("mv $units/nacos.service nacos; ln -s $home/nacos.service $units");
        for (int repeat = 0; repeat < 2; repeat++) {
            prepare(action("stop-nacos1"));
            assertThat(root.resolve(UNITS + "nacos.service")).isSymbolicLink();
            assertThat(root.resolve(UNITS + "a.wants")).isEmptyDirectory();
        }
        prepare(action("start-nacos1"));
        assertThat(root.resolve(UNITS + "a.wants/nacos.service")).exists();
    }

    @ParameterizedTest
    @CsvSource({
        "broken=show, does not tell",
        "broken=is-enabled, does not tell",
        "ignored=disable, still enabled"
    })
    void noServerStopsUnlessItsUnitIsSeenToBeDisabled(String fault, String message)
            throws Exception {
        CommandProcess.Output output = bash(fault + "; " + action("stop-nacos1"));
        assertThat(output.exitCode()).isOne();
        assertThat(output.error()).contains(message);
        assertThat(root.resolve("upgrade/stops")).doesNotExist();
    }

    @Test
    void anUnreadableUnitIsNotTakenForAbsent() throws Exception {
        prepare(
                "echo '# Written by catamaran upgrade.' >$units/catamaran.service; systemctl enable"
                        + " catamaran");
        assertThat(bash(action("boot")).out())
                .contains("unit.catamaran=enabled inactive", "unit.nacos=enabled");
        prepare("chmod 0 $units/catamaran.service");
        assertThat(bash(action("stop-catamaran")).error())
                .contains("catamaran.service cannot be read");
        assertThat(bash(action("boot")).exitCode()).isOne();
    }

    @Test
void aVariableReachesOneStartOfTheOperatorsUnit() throws Exception {
 assertThat(bash(action("start-old 2.2.3 2.5.1 A=b")).out()).contains("Environment=A=b");
 assertThat(root.resolve("run/systemd/system/nacos.service.d")).isEmptyDirectory();
}

@Test
    void aRepeatedActionWaitsForTheEarlierOne() throws Exception {
        prepare("slow=0.2; " + action("stop-nacos1") + " & " + action("stop-nacos1") + "; wait");
        assertThat(root.resolve("upgrade/stops")).hasContent("begins\nends\n".repeat(4));
    }

    @Test
    void rootFollowsNoLinkOfTheServersUser() throws Exception {
        prepare("mkdir -p closed/inside; chmod 0 closed; ln -s ../closed/inside upgrade/catamaran");
        assertThat(bash(action("install-catamaran stamp")).error())
                .contains("root follows no path");
        prepare("chmod 700 closed");
    }

    @Test
    void whatElseStartsThisHomeIsFound() throws Exception {
        prepare(
                """
                echo "* * * * * nacos pgrep java || $home/bin/startup.sh" >etc/cron.d/watchdog
                echo "# $home/bin/startup.sh" >etc/cron.d/off
                echo "@reboot nacos $home-2/bin/startup.sh" >etc/cron.d/other
                echo "cd $home && sh bin/startup.sh" >etc/rc.local
                echo "ExecStart=$home/bin/startup.sh" | tee $units/{nacos,second}.service
                systemctl enable second
                """);
        assertThat(
                        Facts.parse(bash(action("facts")).out())
                                .text("starters")
                                .replace(root.toRealPath() + "/", ""))
                .isEqualTo("etc/cron.d/watchdog etc/rc.local " + UNITS + "a.wants/second.service");
    }
}
