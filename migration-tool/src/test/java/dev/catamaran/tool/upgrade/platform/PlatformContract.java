package dev.catamaran.tool.upgrade.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.HostNames;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.Ticker;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What every built-in platform must do, in every way. Each command runs twice, and each time in a
 * new instance, as after a killed driver. Subclasses supply a fake of the platform's tools.
 */
@ResourceLock("HostNames")
public abstract class PlatformContract {

    public static final String CATAMARAN = "catamaran:1";
    public static final String OLD = "nacos:old";
    public static final String TARGET = "nacos:2.5.1";

    /** What a node's data holds at first. A fake appends each change that runs on it. */
    public static final String RECORDS = "records";

    @TempDir protected Path folder;
    protected UpgradeFile file;
    private int trials;

    /** The platform's keys and nodes, for an upgrade file. */
    protected abstract String describe(int nodes);

    /** Starts the old servers in the fake, and saves what a check would. */
    protected abstract void install() throws Exception;

    protected abstract ProgramRunner programs();

    protected abstract ServerControl open(PlatformContext context);

    /** The image of the server at a node or at the companion; empty if none runs. */
    protected abstract String running(String address);

    /** The data that the node's server sees. */
    protected abstract String data(String address);

    protected String companion() {
        return "nacos-companion:8848";
    }

    /** Asserts that only the servers are left. */
    protected abstract void assertHandedBack();

    @AfterEach
    void forgetNames() {
        HostNames.askFirst(host -> Optional.empty());
    }

    protected static String nodes(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(n -> "- " + format.replace("#", "" + n) + "\n")
                .collect(Collectors.joining("", "nodes:\n", ""));
    }

    protected void begin(Way way) throws Exception {
        file =
                UpgradeFileReader.parse(
                        "file",
                        describe(way == Way.SINGLE ? 1 : 3)
                                + way.settings(companion(), "/nacos", List.of(), false));
        Files.writeString(CommandProcess.carriedFile(folder), "export");
        install();
        run(file.addresses().get(0), "check-node backup-database schema prove-nacos2");
        assertThat(file.addresses()).extracting(this::running).containsOnly(OLD);
        // on hosts the node itself tests the trial
        assertThat(trials).isEqualTo(file.hosts().isPresent() ? 0 : 2);
    }

    protected void run(String address, String commands) throws Exception {
        Step step =
                file.hasMembers()
                        ? Step.of(Step.Kind.CATAMARAN)
                        : new Step(Step.Kind.ROLL, 1, "2.0.3", "2.5.1");
        for (String key : commands.split(" ", -1)) {
            CommandName name = CommandName.valueOf(key.toUpperCase(Locale.ROOT).replace('-', '_'));
            for (int attempt = 0; attempt < 2 && file.has(name); attempt++) {
                PlatformContext context =
                        new PlatformContext(
                                file,
                                folder,
                                folder,
                                programs(),
                                new CountingTrial(),
                                new InstantTicker(),
                                line -> {});
                new CommandTranslator(context, open(context)).run(name, address, step);
            }
        }
    }

    /** Replaces one server, which must keep its records and touch no other. */
    protected void replace(String node, String stop, String start, String image) throws Exception {
        List<String> others =
                file.addresses().stream().filter(other -> !other.equals(node)).toList();
        List<String> before = others.stream().map(other -> running(other) + data(other)).toList();
        run(node, stop);
        assertThat(running(node)).as("after %s", stop).isEmpty();
        run(node, start);
        assertThat(running(node)).as("after %s", start).isEqualTo(image);
        assertThat(data(node)).as("after %s", start).startsWith(RECORDS);
        assertThat(others).map(other -> running(other) + data(other)).isEqualTo(before);
    }

    private void toMembers() throws Exception {
        begin(Way.STAGED);
        run(companion(), "start-companion");
        assertThat(running(companion())).isEqualTo(TARGET);
        for (String node : file.addresses()) {
            replace(
                    node,
                    "backup-running stop-nacos1",
                    "prepare-catamaran start-catamaran",
                    CATAMARAN);
        }
    }

    @Test
    void stagedWithAnUndo() throws Exception {
        toMembers();
        String first = file.addresses().get(0);
        replace(first, "stop-catamaran", "prepare-nacos2 start-nacos2", TARGET);
        replace(first, "stop-nacos2", "prepare-return start-catamaran", CATAMARAN);
        for (String node : file.addresses()) {
            replace(node, "stop-catamaran", "prepare-nacos2 start-nacos2", TARGET);
            assertThat(data(node)).containsAnyOf("rebuild-logs", "for-nacos2");
        }
        run(companion(), "stop-companion");
        assertHandedBack();
    }

    @Test
    void stagedRolledBack() throws Exception {
        toMembers();
        replace(
                file.addresses().get(0),
                "stop-catamaran",
                "pack-records prepare-nacos1 start-nacos1",
                OLD);
        for (String node : file.addresses().subList(1, 3)) {
            replace(node, "stop-catamaran", "unpack-records prepare-nacos1 start-nacos1", OLD);
            assertThat(data(node)).contains("unpack", "for-nacos1");
        }
        run(companion(), "stop-companion");
        assertHandedBack();
    }

    @ParameterizedTest
    @EnumSource(names = {"ROLLING", "SINGLE"})
    void directlyWithUndos(Way way) throws Exception {
        begin(way);
        String first = file.addresses().get(0);
        replace(first, "backup-running stop-old stop-new", "start-old", OLD);
        replace(first, "backup-running stop-old", "prepare-new start-new", TARGET);
        replace(first, "stop-new", "return-derby start-old", OLD);
        assertThat(data(first)).contains("return-derby");
        for (String node : file.addresses()) {
            replace(node, "backup-running stop-old", "prepare-new start-new", TARGET);
        }
        run(first, "hand-back");
        assertHandedBack();
        if (way == Way.ROLLING) {
            run(first, "stop-same start-same");
        }
        assertThat(file.addresses()).extracting(this::running).containsOnly(TARGET);
    }

    @Test
    void aJobThatReplacedNothingLeavesTheServerAlone() throws Exception {
        begin(Way.SINGLE);
        String server = file.addresses().get(0);
        run(server, "hand-back");
        assertThat(running(server) + data(server)).isEqualTo(OLD + RECORDS);
    }

    private final class CountingTrial extends TrialClient {
        CountingTrial() {
            super(Credentials.NONE, true);
        }

        @Override
        public boolean isReady(ServerAddress trial) {
            return true;
        }

        @Override
        public void exercise(ServerAddress trial, Member node, SettingsReport settings) {
            trials++;
        }
    }

    public static final class InstantTicker implements Ticker {
        private long nowMs;

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public void pause(Duration duration) {
            nowMs += duration.toMillis();
        }

        @Override
        public Runnable repeat(Duration interval, Runnable task) {
            throw new AssertionError("a platform starts no thread");
        }
    }
}
