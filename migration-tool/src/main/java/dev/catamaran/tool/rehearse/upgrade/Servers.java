package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.companion.Companion;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.schema.Change;
import dev.catamaran.tool.schema.NacosDatabase;
import dev.catamaran.tool.schema.SchemaMigration;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Node;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.home.StoppedHome;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The servers of a rehearsal, and in place of an operator's commands what stops and starts them.
 */
record Servers(
        NacosBuild old,
        NacosBuild next,
        LaunchSpec launch,
        Processes processes,
        Path folder,
        List<String> nodes,
        String companion)
        implements Platform {

    static final String HOST = "127.0.0.1";

    private static final List<CommandName> COMMANDS =
            List.of(
                    CommandName.SCHEMA,
                    CommandName.START_COMPANION,
                    CommandName.STOP_NACOS1,
                    CommandName.START_CATAMARAN,
                    CommandName.STOP_CATAMARAN,
                    CommandName.PREPARE_NACOS2,
                    CommandName.START_NACOS2,
                    CommandName.STOP_COMPANION);

    /** Nothing ends during a rehearsal, so no instance may go missing. */
    UpgradeFile file() {
        Map<CommandName, List<List<String>>> commands = new EnumMap<>(CommandName.class);
        COMMANDS.forEach(name -> commands.put(name, List.of()));
        UpgradeFile.Times usual = UpgradeFile.Times.DEFAULT;
        return new UpgradeFile(
                nodes.stream().map(address -> new Node(address, Map.of())).toList(),
                Optional.of(new Node(companion, Map.of())),
                "/nacos",
                new UpgradeFile.Times(
                        Duration.ZERO,
                        usual.settle(),
                        usual.command(),
                        usual.start(),
                        usual.gate()),
                new UpgradeFile.AllowedMissing(0, 0),
                commands);
    }

    /** Writes the homes, with the rehearsal's own database, ports and member list. */
    void prepare(
            RegistryTable records,
            PrivateDatabase database,
            LoopbackSettings oldSettings,
            LoopbackSettings nextSettings)
            throws IOException {
        Properties settings = oldSettings.properties();
        settings.put("spring.datasource.platform", "mysql");
        settings.put("db.num", "1");
        settings.put(
                "db.url.0",
                database.url()
                        + oldSettings
                                .timeZone()
                                .map(zone -> "&serverTimezone=" + zone.getId().replace("+", "%2B"))
                                .orElse(""));
        settings.put("db.user.0", PrivateDatabase.USER);
        settings.put("db.password.0", database.password());
        for (String node : nodes) {
            settings.put("server.port", Integer.toString(member(node).port()));
            settings.put("server.tomcat.basedir", home(node).toString());
            store(settings, home(node));
            Files.write(home(node).resolve("conf/cluster.conf"), nodes);
            HarmlessRecords.write(records, home(node));
            store(nextSettings.properties(), successor(node));
            Files.createDirectories(successor(node).resolve("target"));
            Files.createSymbolicLink(
                    successor(node).resolve(NacosBuild.JAR), next.folder().resolve(NacosBuild.JAR));
        }
    }

    private static void store(Properties settings, Path home) throws IOException {
        Path conf = Files.createDirectories(home.resolve("conf"));
        try (OutputStream out = Files.newOutputStream(conf.resolve("application.properties"))) {
            settings.store(out, null);
        }
    }

    private static Member member(String address) {
        return Member.parse(address).orElseThrow();
    }

    Path home(String node) {
        return folder.resolve("node-" + member(node).port());
    }

    private Path successor(String node) {
        return folder.resolve("node-" + member(node).port() + "-nacos2");
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        try {
            switch (name) {
                case SCHEMA -> applySchema(address);
                case START_COMPANION -> startCompanion();
                case START_NACOS1 ->
                        processes.start(address, old.oldCommand(home(address)), home(address));
                case START_CATAMARAN ->
                        processes.start(
                                address,
                                launch.command(
                                        "--home",
                                        home(address).toString(),
                                        "--address",
                                        address,
                                        "--set",
                                        "catamaran.config.upstream=http://" + companion),
                                home(address));
                case PREPARE_NACOS2 ->
                        StoppedHome.at(home(address))
                                .forNacos2(successor(address), member(address), Map.of());
                case START_NACOS2 ->
                        processes.start(
                                address,
                                next.successorCommand(successor(address)),
                                successor(address));
                case STOP_NACOS1, STOP_CATAMARAN, STOP_NACOS2, STOP_COMPANION ->
                        processes.stop(address);
                default -> throw new IllegalArgumentException("a rehearsal has no " + name.key());
            }
        } catch (IOException | Refusal e) {
            throw new StepFailedException(name.key() + " for " + address + ": " + e.getMessage());
        }
    }

    private void applySchema(String node) throws IOException {
        try (SchemaMigration migration =
                SchemaMigration.open(
                        NacosDatabase.ofHome(home(node), Map.of()),
                        SchemaMigration.DEFAULT_LOCK_WAIT)) {
            migration.run(
                    migration.prepare(next.version(), false),
                    new SchemaMigration.Listener() {
                        @Override
                        public void starting(Change change) {}

                        @Override
                        public void finished(Change change) {}
                    });
        }
    }

    private void startCompanion() throws IOException, Refusal {
        Path home = folder.resolve("companion");
        Companion prepared =
                Companion.prepare(
                        new Companion.Request(
                                successor(nodes.get(0)),
                                home(nodes.get(0)),
                                Optional.of(home),
                                Optional.of(member(companion)),
                                List.of(),
                                next.java().toString(),
                                true),
                        Map.of("CUSTOM_NACOS_MEMORY", "-Xmx1g"));
        if (!prepared.ready()) {
            throw new IOException(String.join("; ", prepared.problems()));
        }
        List<String> command = new ArrayList<>(prepared.command());
        command.addAll(1, NacosBuild.jvmOptions(home));
        processes.start(companion, command, home);
    }
}
