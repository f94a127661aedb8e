package dev.catamaran.server.boot;

import dev.catamaran.server.boot.MemberLives.Begun;
import dev.catamaran.server.lease.TopologyWatch;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.lookup.AddressServer;
import dev.catamaran.server.member.lookup.ListFile;
import dev.catamaran.server.member.report.SelfFacts;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader;
import dev.catamaran.server.settings.SettingsReader.Reading;
import dev.catamaran.server.startup.ConfigGroupCheck;
import dev.catamaran.server.startup.StartChecks;
import dev.catamaran.server.startup.StartRefusal;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command {@code catamaran serve}: starts one member and runs until it is told to stop. */
@Command(
        name = "catamaran serve",
        description = {
            "Starts one member of a Catamaran cluster.",
            "Settings come, the strongest first, from this command line, from -D properties of the"
                    + " JVM, from environment variables CATAMARAN_*, and from"
                    + " HOME/conf/application.properties."
        },
        versionProvider = CatamaranServer.Version.class,
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpAutoWidth = true,
        footer = {
            "",
            "Example, the first of three members on one machine:",
            "  catamaran serve --home /var/lib/catamaran/a --address 127.0.0.1:8848 \\",
            "    --members 127.0.0.1:8848,127.0.0.1:8858,127.0.0.1:8868",
            "",
            "Exit codes: 0 stopped (143 by a signal), 1 failed, 2 wrong usage or setting, 3 refused"
                    + " (nothing changed)"
        })
public final class CatamaranServer implements Callable<Integer> {

    static final int FAILED = 1;
    static final int USAGE = 2;
    static final int REFUSED = 3;
    static final MemberLives.Pause PAUSE = time -> TimeUnit.NANOSECONDS.sleep(time.toNanos());

    @Option(
            names = "--home",
            paramLabel = "DIR",
            description = "home directory (default: ./catamaran-home)")
    private @Nullable String home;

    @Option(
            names = "--address",
            paramLabel = "IP:PORT",
            description = {
                "address this member binds to and is known by (default: 127.0.0.1:8848);"
                        + " raft listens on PORT - 1000"
            })
    private @Nullable String address;

    @Option(
            names = "--members",
            paramLabel = "IP:PORT,...",
            description = {
                "all members, this one included; or where their list is: http://HOST:PORT/PATH of"
                        + " an address server, dns:NAME (default: HOME/conf/cluster.conf, else"
                        + " this one alone)"
            })
    private @Nullable String members;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "any other setting, see docs/members/configuration.md; repeatable")
    private @Nullable Map<String, String> set;

    @Option(
            names = "--address-server",
            description = {
                "serve no member but the list of them, at http://IP:PORT/nacos/serverlist, from"
                        + " HOME/conf/cluster.conf (read anew each time) or --members"
            })
    private boolean addressServer;

    @Spec private @Nullable CommandSpec spec;

    private final Map<String, String> environment;
    private final StopDelay stopDelay = new StopDelay(PAUSE);

    CatamaranServer(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /** Starts a member; see {@code --help}. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new CatamaranServer(System.getenv())).execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        if (!addressServer) {
            // runs after a signal, once the ports are closed and the reports have ended
            SpringApplication.getShutdownHandlers().add(stopDelay);
            return new MemberLives(this::begin, System::nanoTime, PAUSE).run(System.nanoTime());
        }
        Optional<ServerSettings> settings = settings();
        return settings.isPresent() ? serveAddresses(settings.get()) : USAGE;
    }

    /** Everything that a new process does: what it was told may have changed since the last. */
    private Begun begin(long startedNanos, Ending ending) {
        Optional<ServerSettings> settings = settings();
        if (settings.isEmpty()) {
            return new Begun.Failed(USAGE);
        }
        Optional<StartRefusal> noMajority = ConfigGroupCheck.run(settings.get());
        if (noMajority.isPresent()) {
            return new Begun.Failed(refuse(noMajority.get()));
        }
        StartChecks.Outcome outcome = StartChecks.run(settings.get());
        if (outcome instanceof StartChecks.Outcome.Refused refused) {
            return new Begun.Failed(refuse(refused.refusal()));
        }
        StartChecks.Outcome.Ready ready = (StartChecks.Outcome.Ready) outcome;
        Optional<ConfigurableApplicationContext> started =
                MemberApplication.run(settings.get(), ready, startedNanos, ending);
        // every member in a container listens on all interfaces
        if (settings.get().listensEverywhere()) {
            started.ifPresent(member -> stopDelay.enable(member.getBean(TopologyWatch.class)));
        }
        return started.<Begun>map(
                        member ->
                                new Begun.Runs(
                                        () -> {
                                            member.close();
                                            StartChecks.close(ready.lock());
                                        }))
                .orElseGet(
                        () -> {
                            StartChecks.close(ready.lock());
                            return new Begun.Failed(FAILED);
                        });
    }

    /** What it was told; empty if it cannot be used, which has been said. */
    private Optional<ServerSettings> settings() {
        Map<String, String> more = set == null ? Map.of() : new LinkedHashMap<>(set);
        Reading reading = SettingsReader.read(commandLine(), more, ofThisJvm(), environment);
        if (reading instanceof Reading.Unusable unusable) {
            unusable.problems().forEach(problem -> err().println("catamaran: " + problem));
            err().println("All keys: docs/members/configuration.md; options: --help");
            err().flush();
            return Optional.empty();
        }
        return Optional.of(((Reading.Usable) reading).settings());
    }

    private int serveAddresses(ServerSettings settings) throws InterruptedException {
        InetSocketAddress at = new InetSocketAddress(settings.ip(), settings.port());
        // nobody named: the file is still to come, and the address server is no member
        boolean named = !settings.members().equals(List.of(settings.self()));
        ListSource file =
                new ListFile(settings.home().resolve("conf/cluster.conf"), settings.port());
        AddressServer.Text text =
                named && settings.listSource().isEmpty()
                        ? () -> String.join("\n", settings.members())
                        : settings.listSource().orElse(file)::read;
        try (AddressServer server = new AddressServer(at, text)) {
            err().println(
                            "serves the member list at http://"
                                    + server.address()
                                    + "/nacos/serverlist");
            err().flush();
            new CountDownLatch(1).await();
            return 0;
        } catch (IOException e) {
            return refuse(
                    new StartRefusal(
                            "cannot listen: " + e.getMessage(),
                            settings.self(),
                            "stop the process that does, or choose another --address"));
        }
    }

    private int refuse(StartRefusal refusal) {
        err().println(refusal.text());
        err().flush();
        return REFUSED;
    }

    private Map<SettingKey, Raw> commandLine() {
        Map<SettingKey, Raw> options = new EnumMap<>(SettingKey.class);
        put(options, SettingKey.HOME, home, "--home");
        put(options, SettingKey.ADDRESS, address, "--address");
        put(options, SettingKey.MEMBERS, members, "--members");
        return options;
    }

    private static Map<String, String> ofThisJvm() {
        Map<String, String> properties = new LinkedHashMap<>();
        System.getProperties()
                .stringPropertyNames()
                .forEach(name -> properties.put(name, System.getProperty(name, "")));
        return properties;
    }

    private static void put(
            Map<SettingKey, Raw> options, SettingKey key, @Nullable String value, String option) {
        if (value != null) {
            options.put(key, new Raw(value, option + " on the command line"));
        }
    }

    private PrintWriter err() {
        return spec == null
                ? new PrintWriter(System.err, true, java.nio.charset.StandardCharsets.UTF_8)
                : spec.commandLine().getErr();
    }

    /** What {@code --version} prints. */
    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"catamaran " + SelfFacts.VERSION};
        }
    }
}
