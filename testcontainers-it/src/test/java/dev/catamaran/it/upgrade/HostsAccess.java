package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How the driver reaches the {@link Hosts}: with a key, with passwords through a jump host, or on
 * the server itself. Without a key, it runs from the archive that has its own Java.
 */
final class HostsAccess {

    private static final String DOWNLOADS = "/srv/downloads";

    private final HostsSetup run;
    private final boolean local;
    private final boolean passwords;

    HostsAccess(HostsSetup run) throws IOException {
        this.run = run;
        local = run.row.has("access=local");
        passwords = run.row.has("access=passwords");
        release();
    }

    Path release() throws IOException {
        return local || passwords ? Supplies.releaseWithJava() : Supplies.release();
    }

    /** Gives a local operator the two downloads, or plants the dropped connection. */
    void prepare() throws IOException {
        if (local) {
            Path tarball = Supplies.archive(run.row.to());
            Path zip = Path.of(tarball.toString().replace(".tar.gz", ".zip"));
            Supplies.assume(Files.exists(zip), zip + " is missing");
            run.hosts.on(1, "! command -v sshd mvn && install -d -o nacos " + DOWNLOADS);
            run.hosts.on(1, "cat >%s/nacos.zip".formatted(DOWNLOADS), zip);
            run.hosts.on(
                    1,
                    "runuser -u nacos -- tar -xz --strip-components=1 -C " + DOWNLOADS,
                    release());
        } else if (passwords) {
            HostsFaults.dropConnectionAtEachStop(run);
        }
    }

    List<String> initOptions(String target) throws IOException {

        return local
                ? List.of("--to=" + DOWNLOADS + "/nacos.zip")
                : List.of(
                        "--member=" + run.servers().get(0),
                        "--ssh=operator",
                        "--ssh-config=" + run.hosts.sshConfig(),
                        "--to=" + run.artifact(target));
    }

    ProcessBuilder driver(Path release, List<String> arguments) {
        String launcher = (local ? DOWNLOADS : release) + "/bin/catamaran";
        List<String> command = Stream.concat(Stream.of(launcher), arguments.stream()).toList();
        if (local) {
            return run.hosts.onServer(command);
        }
        return passwords ? run.hosts.withPasswords(command) : run.hosts.asOperator(command);
    }

    /** Judges the output of an upgrade. */
    void judge(String output) {
        if (passwords) {
            run.softly.assertThat(output).contains("the ssh connection failed; trying again");
        }
        if (passwords && run.row.last().startsWith("3.")) {
            run.softly
                    .assertThat(output)
                    .containsPattern("Java: +Nacos runs on the Java \\S+ that the driver copied");
        }
    }

    /** The passwords by name. */
    Map<String, String> passwords() throws IOException {
        return passwords
                ? Map.of(
                        "the jump host's password",
                        run.hosts.loginPassword("jump"),
                        "the hosts' password",
                        run.hosts.loginPassword("host"))
                : Map.of();
    }
}
