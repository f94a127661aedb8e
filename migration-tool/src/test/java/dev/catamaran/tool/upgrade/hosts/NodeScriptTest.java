package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.upgrade.container.ContainerLog;
import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the host scripts as an unprivileged user with umask 077, over stand-ins for sudo and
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
                stop) echo begins >>"$system_root/stops"; sleep "${slow:-0}"; echo ends >>"$system_root/stops" ;;
                esac
            }
            sudo() { shift; "$@"; }
            """;

    private static final String UNITS = "etc/systemd/system/";

    /** CI names bash 4.4, and the scenarios use the system's bash too. */
    private static final String BASH = System.getenv().getOrDefault("TEST_BASH", "bash");

    private static final String INSTALL = "install-release nacos-2.5.1 8 ''";

    private static final Hosts.Host HOST =
            new Hosts.Host("a:8848", "a", "/a", "nacos", "none", "/j", "/d", "/n", 64);

    @TempDir Path root;

    @BeforeEach
    void install() throws Exception {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxrwxrwx"));
        for (String layout : List.of("in-place", "separate")) {
            Files.setPosixFilePermissions(
                    Files.writeString(root.resolve(layout + ".sh"), HostAction.scripts(layout)),
                    PosixFilePermissions.fromString("rw-r--r--"));
        }
        prepare(
                "mkdir -p nacos/conf upgrade/nacos1 etc/cron.d $units/a.wants; :"
                        + " >$units/nacos.service; systemctl enable nacos");
    }

    private CommandProcess.Output bash(String script) throws IOException, InterruptedException {
        String variables =
                """
                umask 077; PATH=${BASH%/*}:$PATH
                system_root=$PWD TMPDIR=$PWD units=$PWD/etc/systemd/system user=$(id -un) unit=nacos suffix= port=1
                home=$PWD/nacos dir=$PWD/upgrade nacos2=$PWD/nacos-2 java=$PWD/java
                """;
        List<String> command = new ArrayList<>(List.of(BASH, "-c", variables + SYSTEMCTL + script));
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
        return "(set -- " + words + "; . ./${layout:-separate}.sh)";
    }

    @Test
    void aLinkedUnitSurvivesItsStopAndIsEnabledAgain() throws Exception {
        prepare("mv $units/nacos.service nacos; ln -s $home/nacos.service $units");
        for (int repeat = 0; repeat < 2; repeat++) {
            prepare(action("stop-old nacos1"));
            assertThat(root.resolve(UNITS + "nacos.service")).isSymbolicLink();
            assertThat(root.resolve(UNITS + "a.wants")).isEmptyDirectory();
        }
        prepare(action("start-old nacos1 ''"));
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
        CommandProcess.Output output = bash(fault + "; " + action("stop-old nacos1"));
        assertThat(output.exitCode()).isOne();
        assertThat(output.error()).contains(message);
        assertThat(root.resolve("stops")).doesNotExist();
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
        assertThat(bash(action("start-old nacos-2.2.3 A=b")).out()).contains("Environment=A=b");
        assertThat(root.resolve("run/systemd/system/nacos.service.d")).isEmptyDirectory();
    }

    @Test
    void aRepeatedActionWaitsForTheEarlierOne() throws Exception {
        prepare(
                "slow=0.2; "
                        + action("stop-old nacos1")
                        + " & "
                        + action("stop-old nacos1")
                        + "; wait");
        assertThat(root.resolve("stops")).hasContent("begins\nends\n".repeat(4));
    }

    @Test
    void aSecretSeedIsPrivateAndReplacedOnlyWhenAsked() throws Exception {
        assertThat(
                        bash("umask 022; echo a | %1$s; echo b | %1$s; echo c | %2$s; stat -c %%a $dir/secret-seed"
                                        .formatted(
                                                action("secret-seed keep"),
                                                action("secret-seed replace")))
                                .out()
                                .lines())
                .containsExactly("seed=a", "seed=a", "seed=c", "600");
    }

    @Test
    void theMembersTokenIsPrivateAndLiesBesideTheirSettings() throws Exception {
        String script = "umask 022; %1$s; echo a | %2$s; %1$s; stat -c %%a $dir/" + JobToken.FILE;

        assertThat(bash(script.formatted(action("read-token"), action("save-token"))).out().lines())
                .containsExactly("token=a", "token=a", "600");
    }

    @Test
    void countsTheServersOfTheNode() throws Exception {
        assertThat(bash(action("count-servers")).out()).contains("servers=0");

        String server = "(exec -a java bash -c 'kill -STOP $$; :' \"-Dnacos.home=$home\") &\n";
        String running = "until grep -q stopped /proc/$!/status; do :; done\n";
        assertThat(bash(server + running + action("count-servers") + "; kill -9 $!").out())
                .contains("servers=1");
    }

    @Test
    void theJavaOnThePathIsFoundWithoutJavaHome() throws Exception {
        prepare(
                "mkdir -p jdk/bin; echo 'echo openjdk version \\\"17.0.1\\\"' >jdk/bin/java; chmod"
                        + " +x jdk/bin/java");
        // without grep it sees no process of this machine
        String found =
                bash("unset JAVA_HOME; PATH=$PWD/jdk/bin:$PATH; grep() { false; }; "
                                + action("discover"))
                        .out();
        assertThat(found.lines())
                .contains("java-17=" + root.toRealPath().resolve("jdk"))
                .noneMatch(line -> line.matches("java-\\d+="));
    }

    @Test
    void rootFollowsNoLinkOfTheServersUser() throws Exception {
        prepare("mkdir -p closed/inside; chmod 0 closed; ln -s ../closed/inside upgrade/catamaran");
        assertThat(bash(action("install-catamaran stamp $dir/catamaran")).error())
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

    /**
     * A home that is started by a bare script, beside an unpacked target. Each server is a shell
     * named java, which notes the jar and the mode that it was started with.
     */
    private static final String BARE_HOME =
            """
            mkdir -p {nacos,nacos-2}/{bin,conf,target} upgrade/catamaran/bin jdk/bin disk
            ln -s ../disk nacos/logs; ln -s ../../etc/own.properties nacos/conf/application.properties
            cp /bin/bash jdk/bin/java
            echo 'echo "$(cat "$2") $3" >>"${0%/*}/starts"; while [ -e "$0" ]; do sleep 0.1; done' >server
            cat >nacos/bin/startup.sh <<END
            #!/bin/bash
            \\$JAVA_HOME/bin/java $PWD/server -Dnacos.home=$home $home/target/nacos-server.jar \\$2 &>/dev/null &
            END
            cat >upgrade/catamaran/bin/catamaran <<END
            #!/bin/bash
            [ \\$1 != serve ] || { printf '%s\\n' "\\$@" >$PWD/arguments; cat $PWD/refusal && exit 2; echo catamaran ready; }
            [ \\$1 != serve ] || exec $PWD/jdk/bin/java $PWD/server x /dev/null member dev.catamaran.server.boot.CatamaranServer \\$3
            [ \\$1 != companion ] || exec $PWD/jdk/bin/java $PWD/server x /dev/null "\\$@"
            END
            chmod 750 nacos/bin/startup.sh upgrade/catamaran/bin/catamaran; cp nacos/bin/startup.sh nacos-2/bin
            echo old | tee etc/own.properties nacos/target/nacos-server.jar
            echo new | tee nacos-2/{conf/application.properties,target/nacos-server.jar}
            touch nacos-2/{.catamaran-stamp,conf/catamaran.env} upgrade/{.catamaran-dir,settings.json}; mkdir nacos/data
            JAVA_HOME=$PWD/jdk nacos/bin/startup.sh -m given
            """;

    private static final String IN_PLACE =
            "layout=in-place unit=none mode=cluster address=127.0.0.1:1 companion= heap=64; ";

    /** Runs each action twice, as a resumed job may. */
    private void inPlace(String... actions) throws Exception {
        for (String one : actions) {
            prepare(IN_PLACE + "set -e; " + (action(one + " ''") + "\n").repeat(2));
        }
    }

    private void undo() throws Exception {
        inPlace("stop-new nacos-2.5.1", "put-back nacos-2.5.1 upgrade", "start-old nacos1");
    }

    private void assertStarts(String... servers) {
        await().ignoreExceptions()
                .untilAsserted(
                        () ->
                                assertThat(Files.readAllLines(root.resolve("starts")))
                                        .map(String::strip)
                                        .containsExactly(servers));
    }

    private void startBareHome() throws Exception {
        prepare(BARE_HOME);
        assertStarts("old given");
        inPlace("back-up nacos1");
    }

    @Test
    void aReleaseTakesTheHomeAndAnUndoLeavesItAsItWas() throws Exception {
        startBareHome();
        String listing =
                "find nacos/{bin,conf,target} etc/own.properties ! -type d -printf '%p %y %m %s"
                        + " %T@\\n"
                        + "' | sort";
        String before = bash(listing).out();
        inPlace("stop-old", INSTALL);
        assertThat(bash("nacos/bin/startup.sh").error()).contains("is replacing this server");
        inPlace("start-new nacos-2.5.1");
        assertStarts("old given", "new cluster");
        assertThat(root.resolve("etc/own.properties")).hasContent("new");
        undo();
        assertStarts("old given", "new cluster", "old given");
        assertThat(bash(listing).out()).isEqualTo(before);
    }

    @Test
    void theOperatorsScriptStartsOneMemberAndLaterTheTargetWithoutCatamaran() throws Exception {
        startBareHome();
        inPlace("stop-old nacos1", "start-catamaran");
        prepare("nacos/bin/startup.sh");
        assertThat(bash(IN_PLACE + action("leftovers")).exitCode()).isOne();
        inPlace("stop-catamaran", "install-release nacos2 8", "start-new nacos2");
        assertStarts("old given", "member", "new cluster");

        prepare(IN_PLACE + action("way-back nacos2"));
        cleanUp(IN_PLACE, Set.of(Cleanup.Kind.PROGRAMS, Cleanup.Kind.SECRETS));
        assertThat(root.resolve("upgrade").toFile().list())
                .containsOnly(".catamaran-dir", "backup", "before-2");
        assertThat(bash(IN_PLACE + action("stop-new nacos2")).error())
                .contains("has been cleaned up");
        cleanUp(IN_PLACE, Set.of(Cleanup.Kind.values()));
        assertThat(root.toFile().list()).doesNotContain("upgrade", "nacos-2");
        assertThat(bash(IN_PLACE + action("way-back nacos2")).error())
                .contains("no release to return to");
        prepare("env -u JAVA_HOME nacos/bin/startup.sh");
        assertStarts("old given", "member", "new cluster", "new cluster");
    }

    @Test
    void aCompanionWithoutAUnitComesBackWithItsMember() throws Exception {
        startBareHome();
        inPlace("start-companion", "stop-old nacos1", "start-catamaran");
        assertStarts("old given", "companion", "member");
        prepare(
                "kill $(cat upgrade/*.pid); flock upgrade/member.lock true; : >starts;"
                        + " nacos/bin/startup.sh");
        await().untilAsserted(
                        () ->
                                assertThat(Files.readAllLines(root.resolve("starts")))
                                        .map(String::strip)
                                        .containsExactlyInAnyOrder("companion", "member"));
    }

    @Test
    void theNextServersKeepTheUmaskAndFollowJavaHome() throws Exception {
        prepare(
                "umask 022; "
                        + BARE_HOME.replace(" $3", " $3 $(umask)")
                        + "echo ' export JAVA_HOME=/System/Library/for-macos'"
                        + " >>nacos/bin/startup.sh");
        assertStarts("old given 0022");
        inPlace("back-up nacos1", "stop-old", INSTALL, "start-new nacos-2.5.1");
        assertThat(root.resolve("nacos/bin/startup.sh"))
                .content()
                .contains("JAVA_HOME=${JAVA_HOME:-");
        undo();
        assertStarts("old given 0022", "new cluster 0022", "old given 0022");
    }

    @Test
    void theLogOfAnEndedServerShowsNoHeadersAndNoRoutineErrors() throws Exception {
        prepare(
                "mkdir nacos/logs; echo 0 >upgrade/nacos2.pid; printf 'ERROR %s\\n"
                        + "' 'Request{headers={who=hunter2, a=b}} failed' 'identity.value=hunter2'"
                        + " 'RequestHandler Not Found' >nacos/logs/nacos.log");
        assertThat(bash(IN_PLACE + action("log-if-ended nacos2")).out())
                .contains("failed")
                .doesNotContain("hunter2", "Not Found");
        assertThat(ContainerLog.tail("Request{headers={who=hunter2}}", Map.of()))
                .doesNotContain("hunter2");
    }

    @Test
    void aStartScriptThatWouldNotBringNacosBackIsReportedAndRepaired() throws Exception {
        startBareHome();
        assertThat(bash(IN_PLACE + action("boot")).out()).isEmpty();
        prepare(IN_PLACE + action("stop-catamaran"));
        assertThat(bash(IN_PLACE + action("boot")).out()).contains("script-refuses=1");
        prepare(
                IN_PLACE
                        + action("repair-boot")
                        + "; JAVA_HOME=$PWD/jdk nacos/bin/startup.sh -m again");
        assertStarts("old given", "old again");
    }

    @Test
    void aFileThatCannotBeReplacedDoesNotKeepTheOldReleaseFromReturning() throws Exception {
        startBareHome();
        inPlace("stop-old");
        assertThat(bash(IN_PLACE + "chmod 500 etc; " + action(INSTALL)).exitCode()).isOne();
        undo();
        assertStarts("old given", "old given");
        assertThat(bash(IN_PLACE + action("facts") + "; chmod 700 etc").out())
                .contains("cannot write " + root.toRealPath() + "/etc");
    }

    @Test
    void cleanupRemovesAStrayUnitAndNothingThatIsUsedOrForeign() throws Exception {
        prepare(
                BARE_HOME.replace("jdk", "upgrade/java")
                        + "mkdir -p upgrade/backup; touch upgrade/notes.txt"
                        + " upgrade/backup/{mine,database-20270101T000000Z}.sql; echo '# Written by"
                        + " catamaran upgrade.' >$units/catamaran.service; systemctl enable"
                        + " catamaran");
        assertStarts("old given");
        cleanUp("layout=separate; ", Set.of(Cleanup.Kind.values()));
        prepare("layout=separate; " + action("remove-leftovers $dir/java $dir/notes.txt"));
        assertThat(root.resolve("upgrade").toFile().list())
                .containsOnly(".catamaran-dir", "java", "notes.txt", "backup");
        assertThat(root.resolve("upgrade/backup").toFile().list()).containsOnly("mine.sql");
        assertThat(root.resolve(UNITS + "a.wants").toFile().list()).containsOnly("nacos.service");
        assertThat(root.resolve(UNITS + "catamaran.service")).doesNotExist();
    }

    @Test
    void cleanupRemovesTheCopiedJavaOnceTheStartScriptNoLongerNamesIt() throws Exception {
        prepare(
                BARE_HOME
                        + "mkdir nacos/java-17; touch nacos/java-17/.catamaran-stamp upgrade/mine;"
                        + " echo JAVA_HOME=$home/java-17 >>nacos/bin/startup.sh");
        assertStarts("old given");
        cleanUp(IN_PLACE, Set.of(Cleanup.Kind.PROGRAMS));
        assertThat(root.resolve("nacos/java-17")).exists();
        prepare("sed -i /java-17/d nacos/bin/startup.sh");
        cleanUp(IN_PLACE, Set.of(Cleanup.Kind.PROGRAMS));
        assertThat(root.resolve("nacos/java-17")).doesNotExist();
    }

    @Test
    void ciRunsTheScriptsOnAnOldBash() throws Exception {
        assumeTrue(Boolean.getBoolean("require.programs") || !BASH.equals("bash"));
        assertThat(bash("bash -c 'echo $BASH_VERSION'").out()).as("TEST_BASH").startsWith("4.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-place", "separate"})
    void nothingIsUsedThatCentOs7Lacks(String layout) {
        assertThat(
                        (HostAction.scripts(layout)
                                        + Resources.text("traffic/filter.sh")
                                        + Resources.text("traffic/timer.sh"))
                                .lines())
                .filteredOn(line -> !line.strip().startsWith("#"))
                .allSatisfy(
                        line ->
                                assertThat(line)
                                        .doesNotContainPattern(
                                                "\\bsync |(local|declare|wait) -n|mapfile"
                                                        + " -d|@[QEPAa]}")
                                        .doesNotContainPattern(
                                                "--(value|wait|pipe|collect|init-groups)\\b|env"
                                                        + " -[CS]"));
    }

    @Test
    void aMemberGetsItsUpstreamWithoutQuotes() throws Exception {
        startBareHome();
        inPlace("stop-old");
        prepare(IN_PLACE + "companion=127.0.0.1:2; " + action("start-catamaran"));
        assertThat(Files.readAllLines(root.resolve("arguments")))
                .endsWith("--set", "catamaran.config.upstream=http://127.0.0.1:2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-place", "separate"})
    void theTrialOfAMemberLeavesNothingAndQuotesItsError(String layout) throws Exception {
        startBareHome();
        String trial = IN_PLACE + "layout=" + layout + "; " + action("prove-member");
        prepare(trial);
        assertThat(root.resolve("arguments")).content().contains("upgrade/trial/member/home");
        assertThat(ProcessHandle.allProcesses())
                .noneMatch(
                        process ->
                                process.info()
                                        .commandLine()
                                        .orElse("")
                                        .contains(root + "/upgrade/trial"));
        prepare("{ echo should be in KEY=VALUE format; echo 'Usage: serve'; seq 40; } >refusal");
        CommandProcess.Output failed = bash(trial);
        assertThat(failed.exitCode()).isOne();
        assertThat(failed.err()).contains("should be in KEY=VALUE format");
        assertThat(root.resolve("upgrade/trial")).isEmptyDirectory();
    }

    @Test
    void filesOfAnEarlierAttemptAreFoundAndPreventAStop() throws Exception {
        startBareHome();
        inPlace("require-replaceable nacos-2.5.1");
        prepare("mkdir -p nacos/data/catamaran-releases/before-2.5.1");
        Facts facts = Facts.parse(bash(IN_PLACE + action("facts nacos-2.5.1")).out());
        assertThat(HostFindings.ofEarlierAttempt(HOST, facts, List.of("2.5.1"), false))
                .singleElement()
                .asString()
                .contains("catamaran-releases/before-2.5.1");
        assertThat(HostFindings.ofEarlierAttempt(HOST, facts, List.of(), false)).isEmpty();
        assertThat(bash(IN_PLACE + action("require-replaceable nacos-2.5.1")).error())
                .contains("an earlier attempt has left");
    }

    @Test
    void theCopiesOnOneDiskAreAddedUp() throws Exception {
        startBareHome();
        prepare(
                "mkdir bin; echo 'echo disk 9 9 700 9% /' >bin/df; echo 'echo 200' >bin/du; chmod"
                        + " +x bin/*");
        assertThat(
                        bash(IN_PLACE
                                        + "PATH=$PWD/bin:$PATH; "
                                        + action("require-replaceable nacos2"))
                                .error())
                .contains("has 700 MB free", "needs 750");
    }

    @Test
    void aCopyThatRunsOutOfRoomIsRemoved() throws Exception {
        startBareHome();
        prepare("seq 100000 >nacos-2/target/nacos-server.jar");
        inPlace("stop-old");
        assertThat(bash(IN_PLACE + "ulimit -c 0 -f 100; " + action(INSTALL)).exitCode())
                .isNotZero();
        assertThat(root.resolve("nacos/target").toFile().list()).containsOnly("nacos-server.jar");
        undo();
        assertStarts("old given", "old given");
    }

    @Test
    void aServerWhoseJavaIsGoneIsNotStopped() throws Exception {
        startBareHome();
        prepare("rm jdk/bin/java");
        for (String refused : List.of("stop-same nacos-2.0.3", "require-replaceable nacos2")) {
            assertThat(bash(IN_PLACE + action(refused)).error())
                    .contains("jdk/bin/java, which has been removed");
        }
        assertThat(bash(IN_PLACE + action("facts")).out()).contains("pid=", "removed-program=/");
    }

    @Test
    void aRestartWithoutAUnitObeysAnEditOfTheVariables() throws Exception {
        prepare(BARE_HOME.replace(" $3", " $3 $ADDED"));
        assertStarts("old given");
        inPlace("back-up nacos1", "stop-old", INSTALL, "start-new nacos-2.5.1");
        prepare("echo ADDED=edit >>nacos/conf/catamaran.env");
        inPlace("stop-same nacos-2.5.1", "start-same nacos-2.5.1");
        assertStarts("old given", "new cluster", "new cluster edit");
    }

    @Test
    void aLimitOfOpenFilesIsKeptOrItsLossIsFound() throws Exception {
        prepare("ulimit -n 2000; " + BARE_HOME);
        assertStarts("old given");
        Facts facts = Facts.parse(bash(IN_PLACE + "ulimit -n 1000; " + action("facts")).out());
        assertThat(HostFindings.ofSuccessor(HOST, facts, Set.of()))
                .singleElement()
                .asString()
                .contains("may open 2000 files", "only 1000");
        assertThat(HostFindings.ofSuccessor(HOST, facts, Set.of("open-files"))).isEmpty();
        inPlace("back-up nacos1", "stop-old", INSTALL, "start-new nacos-2.5.1");
        assertThat(root.resolve("nacos/bin/startup.sh")).content().contains("ulimit -n 2000");
    }

    @ParameterizedTest
    @CsvSource({"rc-local, none", "registry, registry"})
    void rcLocalIsNoUnitOfNacosEvenAsItsMainProcess(String cgroup, String unit) throws Exception {
        assertThat(
                        bash("sed() { echo "
                                        + cgroup
                                        + "; }; systemctl() { echo MainPID=1; }; "
                                        + action("unit-of 1"))
                                .out())
                .isEqualTo(unit + "\n");
    }

    @Test
    void aFileThatGainsASecretIsClosedToOthersUntilTheUndo() throws Exception {
        startBareHome();
        prepare(
                "chmod 644 etc/own.properties; echo '# catamaran: a secret was added'"
                        + " >>nacos-2/conf/application.properties");
        inPlace("stop-old", INSTALL);
        assertThat(bash("stat -c %a etc/own.properties").out()).isEqualTo("640\n");
        assertThat(secretFileNote()).contains("Nobody but");
        prepare("chmod o+r etc/own.properties");
        assertThat(secretFileNote()).contains("Other users may read it");
        undo();
        assertThat(bash("stat -c %a etc/own.properties").out()).isEqualTo("644\n");
        assertThat(secretFileNote()).isEmpty();
    }

    private String secretFileNote() throws Exception {
        CommandProcess.Output output = bash(IN_PLACE + action("secret-file"));
        assertThat(output.exitCode()).isZero();
        return HostFindings.ofSecretFile("a", Facts.parse(output.out())).orElse("");
    }

    @Test
    void aFailedStartIsReportedWhileItsProcessRuns() throws Exception {
        String script =
                "exec 7>&1 >out; echo $$ >upgrade/nacos2.pid; printf ' Pid: %%s\\n"
                        + "Caused by: bind\\n"
                        + "Nacos failed to start\\n"
                        + "' %s; "
                        + action("log-if-ended nacos2 half")
                        + " >&7; true";
        assertThat(bash(script.formatted("$$")).out()).contains("ended", "Caused by: bind", "half");
        assertThat(bash(script.formatted("0")).out()).as("of an earlier process").isEmpty();
    }

    @Test
    void theTargetsPluginsComeAndGoWithIt() throws Exception {
        startBareHome();
        prepare("mkdir nacos-2/plugins; echo new >nacos-2/plugins/a.jar");
        inPlace("stop-old", INSTALL);
        assertThat(root.resolve("nacos/plugins/a.jar")).hasContent("new");
        undo();
        assertThat(root.resolve("nacos/plugins/a.jar")).doesNotExist();
    }

    @Test
    void filesKeepTheirOwnerAndExtendedAttributes() throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root")
                        && Files.getFileStore(root).supportsFileAttributeView("user"));
        startBareHome();
        Map<String, Integer> owners =
                Map.of(
                        "nacos/bin/startup.sh",
                        1,
                        "etc/own.properties",
                        1,
                        "nacos/target/nacos-server.jar",
                        65534);
        for (Map.Entry<String, Integer> owner : owners.entrySet()) {
            Path file = root.resolve(owner.getKey());
            Files.setAttribute(file, "unix:mode", 0770);
            Files.setAttribute(file, "unix:uid", owner.getValue());
            Files.setAttribute(file, "user:label", new byte[] {7});
        }
        inPlace("stop-old", INSTALL, "start-new nacos-2.5.1");
        assertAttributes(owners);
        undo();
        assertAttributes(owners);
        assertStarts("old given", "new cluster", "old given");
    }

    private void assertAttributes(Map<String, Integer> owners) throws IOException {
        for (Map.Entry<String, Integer> owner : owners.entrySet()) {
            Path file = root.resolve(owner.getKey());
            assertThat(Files.getAttribute(file, "unix:uid")).isEqualTo(owner.getValue());
            assertThat((byte[]) Files.getAttribute(file, "user:label")).containsExactly(7);
        }
    }

    private void cleanUp(String variables, Set<Cleanup.Kind> kinds) throws Exception {
        String paths =
                HostsCleanup.parse("a", bash(variables + action("leftovers")).out()).stream()
                        .filter(one -> one.isRemovable(kinds))
                        .map(Cleanup.Leftover::path)
                        .collect(Collectors.joining(" "));
        prepare(variables + action("remove-leftovers " + paths));
    }

    @Test
    void aPluginThatTheTargetReplacesIsNeverDoubledAndReturns() throws Exception {
        startBareHome();
        prepare(
                "mkdir nacos/plugins nacos-2/plugins; echo old >nacos/plugins/a-1.jar; echo own"
                        + " >nacos/plugins/b.jar; echo new >nacos-2/plugins/a-2.jar; echo"
                        + " plugins/a-1.jar >nacos-2/replaced-plugins");
        inPlace("stop-old", INSTALL, INSTALL);
        assertThat(root.resolve("nacos/plugins").toFile().list()).containsOnly("a-2.jar", "b.jar");
        undo();
        assertThat(root.resolve("nacos/plugins").toFile().list()).containsOnly("a-1.jar", "b.jar");
        assertThat(root.resolve("nacos/plugins/a-1.jar")).hasContent("old");
    }
}
