package dev.catamaran.tool.upgrade.container;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.Cleanup.Leftover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lists and removes what an upgrade has left in the driver's folder and on the engines. The files
 * that the operator uses from now on stay.
 */
public record EngineCleanup(EnginePlatform platform) implements Cleanup {

    /** Where a data folder keeps the files of the earlier releases. */
    public static final String OLD_DATA = EnginePlatform.DATA + "/catamaran-releases";

    /** Prints the size of {@link #OLD_DATA} in MB, or nothing. */
    public static final String OLD_DATA_SIZE =
            "[ ! -d %1$s ] || du -sm %1$s | cut -f 1".formatted(OLD_DATA);

    private static final String BACKUP =
            ".*(/database|-running|-stopped)-\\d{8}T\\d{6}Z\\.(sql|tar)";
    private static final String LOCAL = "driver";

    @Override
    public List<Leftover> list() throws IOException, InterruptedException {
        List<Leftover> all = new ArrayList<>();
        // a single server can return after its upgrade, from the saved settings
        Kind settings = platform.file.replacement().hasOutage() ? Kind.OLD_RELEASE : Kind.SECRETS;
        addLocal(all, settings, "project.json", SavedFiles.LOCALES, "secret-seed");
        addLocal(
                all, Kind.SECRETS, "compose.helpers.yaml", "compose.catamaran.yaml", JobToken.FILE);
        Path backups = platform.saved.folder().resolve("backup");
        if (!Files.notExists(backups)) {
            try (Stream<Path> files = Files.list(backups)) {
                for (Path file : files.sorted(Comparator.comparing(Path::toString)).toList()) {
                    if (file.toString().matches(BACKUP)) {
                        addLocal(all, Kind.BACKUPS, file.toString());
                    }
                }
            }
        }
        for (String address : platform.file.addresses()) {
            String name = platform.name(address);
            addLocal(all, settings, name + EnginePlatform.WAS_HEALTHY, name + ".container.json");
            addLocal(all, settings, name + ".settings.json", name + ".run.json");
            Container container = platform.existing(address);
            if (container.variables().containsKey(ProcessSettings.VARIABLE)) {
                throw new IOException(
                        address
                                + " runs a member, which needs these files. Finish the upgrade or"
                                + " roll it back first");
            }
            String size = platform.engine(address).shell(container).text(OLD_DATA_SIZE);
            all.addAll(oldData(address, Kind.OLD_RELEASE, size));
        }
        return all;
    }

    /** The leftover that the output of {@link #OLD_DATA_SIZE} shows, if any. */
    public static List<Leftover> oldData(String node, Kind kind, String size) {
        return size.isBlank()
                ? List.of()
                : List.of(new Leftover(node, kind, false, Long.parseLong(size.strip()), OLD_DATA));
    }

    private void addLocal(List<Leftover> all, Kind kind, String... names) throws IOException {
        for (String name : names) {
            Path file = platform.saved.folder().resolve(name);
            if (!Files.notExists(file)) {
                all.add(new Leftover(LOCAL, kind, false, Files.size(file) >> 20, file.toString()));
            }
        }
    }

    @Override
    public void remove(List<Leftover> chosen, Consumer<String> log)
            throws IOException, InterruptedException {
        for (Leftover one : chosen) {
            log.accept("removing " + one.path());
            if (one.node().equals(LOCAL)) {
                Files.delete(Path.of(one.path()));
            } else {
                platform.shell(one.node()).text("rm -r " + OLD_DATA);
            }
        }
    }
}
