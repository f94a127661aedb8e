package dev.catamaran.tool.upgrade.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.ScenarioRun;
import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.Setup.Data;
import dev.catamaran.tool.upgrade.Setup.Server;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.file.Example;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The commands of the systemd example, with a script in place of ssh and a folder for each host.
 */
record CommandsSetup(ScenarioRun run) implements Setup {

    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    /** A unit has a file in enabled/, and one with its process ID in active/. */
    private static final String SSH =
            """
            set -eu
            cd "$1"
            shift
            records=naming/records
            case $* in
            'sudo systemctl enable --now'*) : >"enabled/$5"; [ -f "active/$5" ] || echo $$ >"active/$5" ;;
            'sudo systemctl disable --now'*) rm -f "enabled/$5" "active/$5" ;;
            'catamaran upgrade home'*)
                for unit in nacos catamaran nacos2; do [ ! -f active/$unit ]; done
                [ ! -f ../disk-full ]
                case $4 in
                pack) grep ^write ".$5/$records" | tail -n 1 | tr -d '\\n' ;;
                unpack) echo "$(cat)" >>".$5/$records" ;;
                for-nacos2) cp -RT ".$5" ".$7"; echo rebuild-logs >>".$7/$records" ;;
                *) echo "$4" >>".$5/$records" ;;
                esac ;;
            'catamaran backup'* | mysqldump*) [ ! -f ../disk-full ] ;;
            'catamaran schema apply'*) : >../schema-applied ;;
            'catamaran --version' | 'systemctl cat'* | 'test -f'*) ;;
            *) exit 127 ;;
            esac
            """;

    private record Home(Path path) implements Data {
        @Override
        public String read(String file) throws IOException {
            return Files.exists(path.resolve(file)) ? Files.readString(path.resolve(file)) : "";
        }

        @Override
        public void write(String file, String text) throws IOException {
            Files.createDirectories(path.resolve(file).getParent());
            Files.writeString(path.resolve(file), text);
        }
    }

    @Override
    public String install() throws IOException {
        Home root = new Home(run.folder());
        root.write("ssh.sh", SSH);
        for (String host : HOSTS) {
            root.write(host + "/enabled/nacos", "");
        }
        reboot();
        String text =
                Example.SYSTEMD
                        .text(HOSTS.stream().map(host -> new Member(host, 8848)).toList(), "/nacos")
                        .replace("[ssh, -T,", "[sh, ssh.sh,");
        assertThat(text).doesNotContain("[ssh");
        return text + "packet-filter: false\n";
    }

    /** This platform starts its programs itself. */
    @Override
    public ProgramRunner programs() {
        return CommandProcess.WITHOUT_JOB;
    }

    @Override
    public Platform open(PlatformContext context) {
        ProcessRunner real = new ProcessRunner(context.file(), context.directory(), context.job());
        return new Platform() {
            @Override
            public void run(CommandName name, String address, Step step)
                    throws StepFailedException, InterruptedException {
                try {
                    Optional<StepFailedException> failure =
                            run.faults().call("ssh", () -> attempt(real, name, address, step));
                    if (failure.isPresent()) {
                        throw failure.get();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public PlatformInspector inspector() {
                return real;
            }
        };
    }

    private Optional<StepFailedException> attempt(
            ProcessRunner real, CommandName name, String address, Step step)
            throws IOException, InterruptedException {
        Path diskFull = run.folder().resolve("disk-full");
        if (name.key().matches("(backup|prepare|pack|unpack)-.*") && run.faults().writeFails()) {
            Files.createFile(diskFull);
        }
        try {
            real.run(name, address, step);
            if (Files.exists(run.folder().resolve("schema-applied"))) {
                run.processes().schemaApplied();
            }
            return Optional.empty();
        } catch (StepFailedException failure) {
            return Optional.of(failure);
        } finally {
            Files.deleteIfExists(diskFull);
        }
    }

    @Override
    public Optional<Server> server(String address) throws IOException {
        Member node = Member.parse(address).orElseThrow();
        Path host = run.folder().resolve(node.host());
        Map<String, String> releases =
                node.port() == 8848
                        ? Map.of(
                                "nacos",
                                run.scenario().from(),
                                "catamaran",
                                MEMBER,
                                "nacos2",
                                run.scenario().to())
                        : Map.of("catamaran-companion", run.scenario().to());
        List<Server> servers = new ArrayList<>();
        for (String unit : releases.keySet()) {
            String pid = new Home(host).read("active/" + unit);
            if (!pid.isEmpty()) {
                servers.add(
                        new Server(
                                pid,
                                releases.get(unit),
                                new Home(
                                        host.resolve(
                                                unit.equals("nacos2")
                                                        ? "opt/nacos2"
                                                        : "opt/nacos"))));
            }
        }
        assertThat(servers).as("the servers at %s", address).hasSizeLessThan(2);
        return servers.stream().findFirst();
    }

    /** The example has no packet filter. */
    @Override
    public boolean isOpen(String address) throws IOException {
        return server(address).isPresent();
    }

    @Override
    public void reboot() throws IOException {
        for (String name : HOSTS) {
            Path host = run.folder().resolve(name);
            HomeCopy.remove(host.resolve("active"));
            for (String unit : host.resolve("enabled").toFile().list()) {
                new Home(host).write("active/" + unit, "boot at " + run.nowMs());
            }
        }
    }

    @Override
    public void assertHandedBack() {
        HOSTS.forEach(
                host ->
                        assertThat(run.folder().resolve(host + "/active").toFile().list())
                                .hasSize(1));
    }
}
