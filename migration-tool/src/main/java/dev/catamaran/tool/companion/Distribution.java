package dev.catamaran.tool.companion;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.DatabaseSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * An unpacked Nacos distribution. It is only read.
 *
 * @param settings the entries of its own {@code conf/application.properties}
 */
record Distribution(Path folder, MemberVersion version, Map<String, String> settings) {

    private static final String JAR = ServerJar.PATH;

    /** The limit of URL and headers that Nacos's start scripts set. */
    static final int HEADER_BYTES = 524_288;

    /** Reads one that can be a companion, or follow a member. */
    static Distribution read(Path folder) throws IOException, Refusal {
        return read(folder, false);
    }

    /**
     * With {@code direct} it follows another Nacos, and the driver's planner judges its version.
     */
    static Distribution read(Path folder, boolean direct) throws IOException, Refusal {
        Path settings = folder.resolve("conf/application.properties");
        if (!Files.isRegularFile(folder.resolve(JAR)) || !Files.isRegularFile(settings)) {
            throw new Refusal(
                    ("%s is not a Nacos distribution: it lacks %s or conf/application.properties."
                         + " Unpack nacos-server-VERSION.tar.gz and name the folder nacos in it.")
                            .formatted(folder, JAR));
        }
        MemberVersion version =
                ServerJar.read(folder.resolve(JAR))
                        .map(ServerJar::version)
                        .orElseThrow(
                                () ->
                                        new Refusal(
                                                ("%s is not a Nacos server: its manifest names no"
                                                     + " Nacos version. Unpack the distribution"
                                                     + " again.")
                                                        .formatted(folder.resolve(JAR))));
        if (!direct && !Trait.RUNS_CONFIG_ALONE.test(version)) {
            throw new Refusal(
                    ("%s is Nacos %s, which starts naming and its raft even in config"
                                    + " mode. Use a distribution from 2.3 to 2.5.")
                            .formatted(folder, version));
        }
        if (!direct && Trait.NACOS_3.test(version)) {
            throw new Refusal(
                    ("%s is Nacos %s, which rewrites the default namespace in the database"
                                    + " when it starts. Use a distribution from 2.3 to 2.5.")
                            .formatted(folder, version));
        }
        return new Distribution(folder.toRealPath(), version, DatabaseSettings.entries(settings));
    }

    /** The arguments that start this distribution in config mode on another home. No secrets. */
    List<String> command(String java, List<String> options, Path home, String ip, int port) {
        List<String> command = new ArrayList<>(List.of(java));
        command.addAll(options);
        command.addAll(
                List.of(
                        "-Dnacos.standalone=false",
                        "-Dnacos.functionMode=config",
                        "-Dnacos.home=" + home,
                        // as JVM properties these two beat variables that are meant for the member
                        "-Dnacos.server.ip=" + ip,
                        "-Dserver.port=" + port,
                        "-Dloader.path=" + folder.resolve("plugins"),
                        "-jar",
                        folder.resolve(JAR).toString(),
                        "--spring.config.additional-location=file:" + home.resolve("conf") + "/",
                        "--server.max-http-header-size=" + HEADER_BYTES));
        Path logging = folder.resolve("conf/nacos-logback.xml");
        if (Files.isRegularFile(logging)) {
            command.add("--logging.config=" + logging);
        }
        return command;
    }
}
