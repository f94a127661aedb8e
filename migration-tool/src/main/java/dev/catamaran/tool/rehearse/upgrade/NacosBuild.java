package dev.catamaran.tool.rehearse.upgrade;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.home.ServerJar;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.release.UpgradePolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The jar of an unpacked Nacos distribution. The folder may be a production installation, so its
 * scripts are never run, and its plugins and data never used.
 */
public record NacosBuild(Path folder, MemberVersion version, Path java) {

    static final String JAR = ServerJar.PATH;

    /** The Nacos 1.x of {@code --old}. */
    public static NacosBuild old(Path folder, Path java) throws IOException, Refusal {
        NacosBuild build = open("--old", folder, java);
        MemberVersion version = build.version();
        if (!Trait.CHANGES_RAFT_AFTER_START.test(version)
                || !UpgradePolicy.canPrecedeMember(version)) {
            throw new Refusal(
                    ("--old %s is Nacos %s. Name a 1.4.1 or later 1.4; for other versions, leave"
                         + " --old and --new out to rehearse the phases on your records.")
                            .formatted(folder, version));
        }
        if (build.schema().isEmpty()) {
            throw new Refusal(
                    "--old %s lacks conf/nacos-mysql.sql. Unpack the distribution again."
                            .formatted(folder));
        }
        return build;
    }

    /** The Nacos 2.x of {@code --new}. */
    public static NacosBuild next(Path folder, Path java) throws IOException, Refusal {
        NacosBuild build = open("--new", folder, java);
        if (!UpgradePolicy.canFollowMember(build.version())) {
            throw new Refusal(
                    "--new %s is Nacos %s. Name one from 2.3 to 2.5."
                            .formatted(folder, build.version()));
        }
        return build;
    }

    private static NacosBuild open(String option, Path named, Path java)
            throws IOException, Refusal {
        // an archive unpacks into a folder called nacos
        Path folder = Files.exists(named.resolve(JAR)) ? named : named.resolve("nacos");
        Optional<MemberVersion> version =
                ServerJar.read(folder.resolve(JAR)).map(ServerJar::version);
        if (version.isEmpty()) {
            throw new Refusal(
                    ("%s %s is not a Nacos distribution. Unpack nacos-server-VERSION.tar.gz and"
                                    + " name the folder that holds %s.")
                            .formatted(option, named, JAR));
        }
        return new NacosBuild(folder.toRealPath(), version.get(), java);
    }

    /** The file that creates its tables in MySQL. */
    Optional<Path> schema() {
        return Stream.of("conf/nacos-mysql.sql", "conf/mysql-schema.sql")
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** The command that runs Nacos 1.x, which may have to do without Java 8 here. */
    List<String> oldCommand(Path home) {
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(ServerJar.ADD_OPENS);
        command.addAll(arguments(home));
        return command;
    }

    /** The command that runs Nacos 2.x with the options and variables that for-nacos2 wrote. */
    List<String> successorCommand(Path home) {
        String script = "set -a; . conf/catamaran.env; exec \"$0\" $JAVA_OPT \"$@\"";
        List<String> command = new ArrayList<>(List.of("sh", "-c", script, java.toString()));
        command.addAll(arguments(home));
        return command;
    }

    private List<String> arguments(Path home) {
        List<String> command = new ArrayList<>(jvmOptions(home));
        command.addAll(
                List.of(
                        "-Dnacos.standalone=false",
                        "-Dnacos.home=" + home,
                        "-Dnacos.logs.path=" + home.resolve("logs"),
                        "-Dnacos.server.ip=" + Servers.HOST,
                        "-jar",
                        folder.resolve(JAR).toString(),
                        "--server.max-http-header-size=524288",
                        "--spring.config.additional-location=file:" + home.resolve("conf") + "/"));
        return command;
    }

    /** Small and quick to start, since four servers share the machine for some minutes. */
    static List<String> jvmOptions(Path userHome) {
        return List.of(
                "-Xms192m",
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-Duser.home=" + userHome);
    }
}
