package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.companion.JavaTimeZone;
import dev.catamaran.tool.companion.SuccessorSettings;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.schema.ConfigConversion;
import dev.catamaran.tool.upgrade.home.ClusterData;
import dev.catamaran.tool.upgrade.home.DataCopy;
import dev.catamaran.tool.upgrade.home.RecordReturn;
import dev.catamaran.tool.upgrade.home.StandaloneData;
import dev.catamaran.tool.upgrade.home.StoppedHome;
import dev.catamaran.tool.upgrade.platform.DataChange;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The part of an upgrade that runs on a node. */
@Command(
        name = "home",
        description = {
            "Makes the home of a stopped server ready for the next one.",
            "",
            "The commands of an upgrade file run this on a node, as the server's user. Each action"
                    + " can be repeated, and deletes nothing.",
            "",
            "for-catamaran     moves the data of Nacos 1.3.1 or 1.3.2 aside",
            "for-nacos2        configures Nacos 2.x and gives it the member's data",
            "back-from-nacos2  gives the data of a stopped Nacos 2.x back",
            "rebuild-logs      copies the raft logs into new databases, for a later RocksDB",
            "for-release       configures a later Nacos and gives it a copy of the data",
            "edit-settings     gives a later Nacos an edited copy of the home's settings",
            "set-aside         keeps a container's data, and leaves a copy in its place",
            "put-back          returns the data that set-aside has kept",
            "return-derby      gives the old data the Derby database of the later release",
            "return-records    gives the old data the persistent records of the later release",
            "pack-old          writes a cluster server's converted data to standard output",
            "pack-new          does the same with the later release's data, for a rollback",
            "return-packed     gives the old data that output, from standard input",
            "for-nacos1        moves Catamaran's state and the raft logs aside",
            "pack              writes the 1.x records to standard output",
            "unpack            replaces them with those from standard input"
        },
        footer = {
            "",
            "Example:",
            "  catamaran upgrade home for-nacos2 /opt/nacos --nacos /opt/nacos2 \\",
            "      --address 10.0.0.1:8848",
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage, 3 refused (nothing changed)."
        })
final class UpgradeHomeCommand implements Callable<Integer> {

    private static final List<String> ACTIONS =
            List.of(
                    "for-catamaran",
                    "for-nacos2",
                    "back-from-nacos2",
                    "rebuild-logs",
                    "for-release",
                    "edit-settings",
                    "set-aside",
                    "put-back",
                    "return-derby",
                    "return-records",
                    "pack-old",
                    "pack-new",
                    "return-packed",
                    "for-nacos1",
                    "pack",
                    "unpack");

    /** For the shell's completion. */
    static final class Actions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ACTIONS.iterator();
        }
    }

    @Spec private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            completionCandidates = Actions.class,
            description = "One of those above.")
    private String action = "";

    @Parameters(index = "1", paramLabel = "HOME", description = "The folder with conf and data.")
    private Path home = Path.of("");

    @Option(
            names = "--nacos",
            paramLabel = "DIR",
            description =
                    "With for-nacos2, back-from-nacos2, for-release, edit-settings,"
                            + " return-derby and return-records: the unpacked Nacos.")
    private @Nullable Path nacos;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description =
                    "With for-nacos2, for-release and edit-settings: this node's address in the"
                        + " member list. With set-aside: that of a standalone server, whose data is"
                        + " then converted.")
    private String address = "";

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description =
                    "With set-aside, put-back, and the two returns within one home: the later"
                            + " release.")
    private String release = "";

    @Option(
            names = "--members",
            paramLabel = "HOST:PORT",
            split = ",",
            description =
                    "With pack-old and pack-new: all servers of the cluster. With set-aside, it"
                            + " says that their converted data is on standard input.")
    private List<String> members = new ArrayList<>();

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "With pack-old and pack-new: the server's time zone, if it is another.")
    private @Nullable ZoneId zone;

    @Option(
            names = "--earlier",
            paramLabel = "VERSION",
            description = "With set-aside, return-derby and the two packs: the earlier release.")
    private String earlier = "";

    @Option(
            names = DataChange.TAKE_HEALTH,
            description =
                    "With set-aside, for-release and pack-old: give the instances the health that"
                            + " they have in the export on standard input.")
    private boolean takesHealth;

    @Option(names = "--json", description = "Print the outcome as JSON; not with the packs.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        if (!ACTIONS.contains(action)) {
            throw wrong(
                    "there is no action "
                            + action
                            + "; write one of "
                            + String.join(", ", ACTIONS));
        }
        try {
            if (action.startsWith("pack")) {
                // not System.out, which hides a failed write
                pack(new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
                return ExitCodes.DONE;
            }
            return new Replies(spec, json).done(change().lines().toList(), List.of());
        } catch (Refusal refusal) {
            return Refusals.print(String.valueOf(refusal.getMessage()), spec);
        }
    }

    private void pack(OutputStream out) throws IOException, Refusal {
        StoppedHome stopped = StoppedHome.at(home);
        if (action.equals("pack")) {
            stopped.pack(out);
            return;
        }
        List<String> voters =
                members.stream()
                        .flatMap(one -> Member.parse(one).stream())
                        .map(Member::raft)
                        .toList();
        if (voters.isEmpty() || voters.size() < members.size()) {
            throw wrong(action + " needs --members HOST:PORT,...");
        }

        boolean isOld = action.equals("pack-old");
        new ClusterData(
                        voters,
                        zone != null ? zone : JavaTimeZone.ofSaved(System.getenv()),
                        new ConfigConversion(earlier, release, !isOld))
                .pack(
                        isOld ? oldData() : home.resolve("data"),
                        served(),
                        Files.createTempDirectory("catamaran-pack"),
                        out);
    }

    /** The earlier release's data, which set-aside may have moved. */
    private Path oldData() {
        Path kept = DataCopy.kept(home.resolve("data"), release);
        return Files.isDirectory(kept) ? kept : home.resolve("data");
    }

    private String change() throws IOException, Refusal {
        if (action.equals("return-packed")) {
            StoppedHome.at(home);
            return RecordReturn.ofCluster(System.in, oldData());
        }
        if (action.equals("for-nacos2")) {
            if (nacos == null || Member.parse(address).isEmpty()) {
                throw wrong("for-nacos2 needs --nacos DIR and --address HOST:PORT");
            }
            return StoppedHome.at(home)
                    .forNacos2(nacos, Member.parse(address).orElseThrow(), System.getenv());
        }
        if (action.equals("edit-settings")) {
            if (nacos == null || Member.parse(address).isEmpty()) {
                throw wrong("edit-settings needs --nacos DIR and --address HOST:PORT");
            }
            return String.join(
                    "\n",
                    SuccessorSettings.write(
                            nacos,
                            home,
                            Member.parse(address).orElseThrow(),
                            System.getenv(),
                            true));
        }
        if (action.equals("for-release")) {
            if (nacos == null || Member.parse(address).isEmpty()) {
                throw wrong("for-release needs --nacos DIR and --address HOST:PORT");
            }
            return StoppedHome.at(home)
                    .forRelease(
                            nacos, Member.parse(address).orElseThrow(), served(), System.getenv());
        }
        if (action.startsWith("return-") && nacos != null) {
            StoppedHome.at(home);
            StoppedHome.at(nacos);
            return giveBack(nacos.resolve("data"), home.resolve("data"));
        }
        if (List.of("set-aside", "put-back", "return-derby", "return-records").contains(action)) {
            return changeInPlace();
        }
        if (action.equals("back-from-nacos2")) {
            if (nacos == null) {
                throw wrong("back-from-nacos2 needs --nacos DIR");
            }
            return StoppedHome.at(home).backFromNacos2(nacos);
        }
        StoppedHome stopped = StoppedHome.at(home);
        return switch (action) {
            case "for-catamaran" -> stopped.forCatamaran();
            case "rebuild-logs" -> stopped.rebuildLogs();
            case "for-nacos1" -> stopped.forNacos1();
            default -> stopped.unpack(System.in);
        };
    }

    private String changeInPlace() throws IOException, Refusal {
        if (!release.matches("\\d[\\w.-]*")
                || (!address.isEmpty() && Member.parse(address).isEmpty())) {
            throw wrong(action + " needs --release VERSION, and any --address as HOST:PORT");
        }
        StoppedHome.at(home);
        Path data = home.resolve("data");
        if (action.startsWith("return-")) {
            return giveBack(data, DataCopy.kept(data, release));
        }
        return action.equals("put-back")
                ? DataCopy.back(data, release)
                : new DataCopy(
                                Member.parse(address).stream().mapToInt(Member::port).findAny(),
                                served(),
                                Optional.of(System.in).filter(in -> !members.isEmpty()),
                                earlier)
                        .inPlace(data, release);
    }

    private String giveBack(Path later, Path old) throws IOException {
        return action.equals("return-derby")
                ? DataCopy.returnDerby(later, old, ConfigConversion.back(earlier, release))
                : RecordReturn.run(later, old);
    }

    private StandaloneData.Served served() throws IOException {
        return takesHealth
                ? new StandaloneData.LastReading(exportOnInput())
                : UpgradeHomeCommand::exportOnInput;
    }

    /** The files of Nacos 1.3.1 and 1.3.2 lack the records. */
    private static RecordSet exportOnInput() throws IOException {
        Path file = Files.createTempFile("catamaran-records", ".jsonl");
        try {
            if (Files.copy(System.in, file, StandardCopyOption.REPLACE_EXISTING) == 0) {
                throw new IOException(
                        "standard input is empty. Give it an export of the running server, which"
                                + " --take-health and the homes of Nacos 1.3 need");
            }
            return ExportFile.read(file).records();
        } finally {
            Files.delete(file);
        }
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
