package dev.catamaran.tool.command.bridge;

import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cutover.DryRun;
import dev.catamaran.tool.bridge.sync.Bridge;
import dev.catamaran.tool.bridge.sync.BridgeStatus;
import dev.catamaran.tool.bridge.sync.MetricsServer;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.command.common.TerminalProgress;
import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a bridge until it is stopped. */
@Command(
        name = "run",
        description = {
            "Copies ephemeral instances both ways, and persistent ones from old to new, until it"
                    + " is stopped.",
            "",
            "It finds all namespaces and services by itself. An application's own registration"
                    + " always wins, and a failed read removes nothing. Copies outlive the bridge"
                    + " by two minutes; a second bridge with the same options stands by and takes"
                    + " over."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran bridge run --old 10.0.0.1,10.0.0.2 --new 10.1.0.1 --dry-run",
            "  catamaran bridge run --old 10.0.0.1,10.0.0.2 --new 10.1.0.1 --configs",
            "",
            "Exit codes: 0 ended by bridge finish, or dry run done; 2 wrong usage;",
            "3 refused (nothing was changed)."
        })
final class BridgeRunCommand implements Callable<Integer> {

    private static final int MAX_RATE = 1_000_000;

    /** Without a terminal, a changed status is logged at most this often, in seconds. */
    private static final int LOGGED_STATUS_PERIOD = 10;

    private static final String CLEAR_LINE = "\r\033[K";

    /** A line of the log as JSON: a message or a status. */
    private record Event(String time, @Nullable String message, @Nullable BridgeStatus status) {}

    @Spec private CommandSpec spec;

    @Mixin private BridgeOptions options = new BridgeOptions();

    @Option(names = "--configs", description = "Also copy configs from old to new.")
    private boolean configs;

    @Option(
            names = "--delete-configs",
            description = "With --configs: delete the copy of a config that is deleted at old.")
    private boolean deleteConfigs;

    @Option(names = "--take-over", description = "Overwrite the copies that nacos-sync made.")
    private boolean takeOver;

    @Option(
            names = "--rate",
            paramLabel = "N",
            defaultValue = "1000",
            description =
                    "At most N writes a second, not counting renewals (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--metrics",
            paramLabel = "[IP:]PORT",
            description = "Serve Prometheus metrics at /metrics; the IP is 127.0.0.1 unless given.")
    private @Nullable String metrics;

    @Option(names = "--dry-run", description = "Print what would be written, and end.")
    private boolean dryRun;

    private final boolean terminal = Boolean.getBoolean(TerminalProgress.TERMINAL_PROPERTY);

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (rate < 1 || rate > MAX_RATE) {
            throw options.misuse("--rate is " + rate + "; give 1 to " + MAX_RATE);
        }
        if (deleteConfigs && !configs) {
            throw options.misuse("--delete-configs needs --configs");
        }
        Optional<InetSocketAddress> metricsAddress = Optional.ofNullable(metrics).map(this::socket);
        Bridge.Settings settings = new Bridge.Settings(rate, configs, deleteConfigs);
        try (ClusterPair pair = options.pair(takeOver)) {
            if (dryRun) {
                pair.connect();
                DryRun result = DryRun.of(pair, settings, TerminalProgress.ofThisProcess());
                options.print(result, result.lines());
            } else {
                run(pair, settings, metricsAddress);
            }
            return ExitCodes.DONE;
        } catch (RefusedException refused) {
            return options.refuse(refused);
        }
    }

    private void run(
            ClusterPair pair, Bridge.Settings settings, Optional<InetSocketAddress> address)
            throws IOException, InterruptedException {
        MetricsServer server = null;
        try (Bridge bridge = new Bridge(pair, settings, this::log)) {
            if (address.isPresent()) {
                server = serve(address.get(), bridge, pair);
            }
            bridge.start();
            Runtime.getRuntime().addShutdownHook(new Thread(bridge::close, "bridge-stop"));
            BridgeStatus logged = null;
            for (long second = 0; !bridge.awaitFinish(Duration.ofSeconds(1)); second++) {
                BridgeStatus status = bridge.status();
                if (terminal && !options.json()) {
                    showStatusLine(status.text());
                } else if (second % LOGGED_STATUS_PERIOD == 1 && !status.equals(logged)) {
                    logged = status;
                    print(new Event(now(), null, status), status.text());
                }
            }
            log("stopping, as bridge finish asks");
        } finally {
            if (server != null) {
                server.close();
            }
        }
    }

    private MetricsServer serve(InetSocketAddress address, Bridge bridge, ClusterPair pair)
            throws RefusedException {
        try {
            return new MetricsServer(address, bridge, pair);
        } catch (IOException e) {
            throw new RefusedException(
                    "--metrics %s: %s. Name a free port on this machine"
                            .formatted(metrics, e.getMessage()));
        }
    }

    private InetSocketAddress socket(String text) {
        int colon = text.lastIndexOf(':');
        try {
            return new InetSocketAddress(
                    colon <= 0 ? "127.0.0.1" : text.substring(0, colon),
                    Integer.parseInt(text.substring(colon + 1)));
        } catch (IllegalArgumentException e) {
            throw options.misuse("--metrics " + text + " is malformed. Write 9108 or 0.0.0.0:9108");
        }
    }

    private void log(String message) {
        print(new Event(now(), message, null), message);
    }

    private synchronized void print(Event event, String text) {
        if (terminal && !options.json()) {
            showStatusLine("");
        }
        options.print(event, List.of(event.time() + " " + text));
    }

    private synchronized void showStatusLine(String text) {
        PrintWriter err = spec.commandLine().getErr();
        // with line wrap off, so that the next status replaces all of this one
        err.print(CLEAR_LINE + "\033[?7l" + text + "\033[?7h");
        err.flush();
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
