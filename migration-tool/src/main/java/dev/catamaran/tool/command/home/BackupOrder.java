package dev.catamaran.tool.command.home;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.NacosProperties;
import dev.catamaran.tool.backup.Backup;
import dev.catamaran.tool.backup.BackupRun;
import dev.catamaran.tool.backup.BackupStore;
import dev.catamaran.tool.command.common.Replies;
import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.home.HomeLocks;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.rebuild.disk.Watch;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A backup of a home is to be taken.
 *
 * @param home of a stopped server
 * @param to folder of the backups
 */
record BackupOrder(Path home, Path to) implements HomeOrder {

    BackupOrder {
        requireNonNull(home, "home is null");
        requireNonNull(to, "to is null");
    }

    @Override
    public String verb() {
        return HomeOrders.BACKUP;
    }

    @Override
    public SortedMap<String, String> arguments() {
        return new HomeOrders.Arguments().with("home", home).with("to", to).map();
    }

    /** It changes none. */
    @Override
    public List<Path> touched() {
        return List.of();
    }

    @Override
    public List<String> afterFailure() {
        return List.of("No backup of it is listed.");
    }

    @Override
    public int run(Replies replies, Watch watch) throws IOException {
        HomeLayout layout = HomeLayout.of(home);
        HomeLocks.Attempt attempt = HomeLocks.takeToRead(layout);
        if (attempt instanceof HomeLocks.Attempt.InUse used) {
            return replies.refused(
                    List.of(
                            Finding.refuses(
                                    "node-running",
                                    "a process uses this home",
                                    used.file().toString(),
                                    "Stop the server: files that change while they are copied are"
                                            + " no backup.")));
        }
        HomeLocks locks = ((HomeLocks.Attempt.Held) attempt).locks();
        try (locks) {
            String step = "keep " + home;
            watch.begins(List.of(step), "");
            BackupStore store = new BackupStore(to);
            BackupRun.Taken taken = BackupRun.take(layout, store, Clock.systemUTC().instant());
            Backup backup = taken.backup();
            watch.ended(step);
            watch.reached(backup.digest());
            return replies.done(
                    List.of("Backup " + backup.text()),
                    Stream.concat(mended(taken.mended(), store).stream(), uncovered().stream())
                            .toList(),
                    Map.of("id", backup.id(), "bytes", backup.tree().bytes()));
        }
    }

    /** Warns that a backup holds nothing of a database, unless the home is known to use none. */
    List<Finding> uncovered() {
        if (NacosProperties.FILES.stream().map(home::resolve).allMatch(Files::notExists)) {
            return List.of();
        }
        String what;
        try {
            if (DatabaseSettings.read(home, System.getenv()).embedded()) {
                return List.of();
            }
            what =
                    "this server keeps its configs and users in a database, and the backup holds"
                            + " none of them";
        } catch (IOException unreadable) {
            what =
                    "this server may use a database, which the backup does not cover. Its settings"
                            + " cannot be read: "
                            + unreadable.getMessage();
        }
        return List.of(
                Finding.warns(
                        "database-not-covered",
                        what,
                        home.toString(),
                        "Also dump that database: catamaran schema dump --home HOME --out FILE"));
    }

    private static List<Finding> mended(List<String> files, BackupStore store) {
        return files.isEmpty()
                ? List.of()
                : List.of(
                        Finding.warns(
                                "store-was-damaged",
                                files.size()
                                        + " contents lay damaged in the store and were written"
                                        + " anew, among them "
                                        + files.get(0),
                                store.root().toString(),
                                "Look after the disk, and check the older backups: catamaran"
                                        + " backup verify "
                                        + store.root()));
    }
}
