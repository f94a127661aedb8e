package dev.catamaran.it.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** A supplied Nacos in config mode, as {@code catamaran companion} sets it up. */
public final class NacosCompanion implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final int TAIL_LINES = 40;

    /** Applies one statement that the verb asks for. */
    public interface Ddl {
        void apply(String statement) throws IOException;
    }

    /** What is used of the verb's JSON. */
    record Outcome(boolean ready, String upstream, List<String> command, List<String> ddl) {}

    private final SuppliedNacos nacos;
    private final String address;
    private final Path folder;
    private @Nullable Outcome outcome;
    private @Nullable ServerProcess process;

    /**
     * A companion that is not yet set up.
     *
     * @param folder for its home and for what the verb and the server print; it is kept
     */
    public NacosCompanion(SuppliedNacos nacos, String address, Path folder) {
        this.nacos = nacos;
        this.address = address;
        this.folder = folder;
    }

    /**
     * Runs the verb, applies the statements that it asks for, and runs it again.
     *
     * @param tool the command that starts the command-line tool
     * @throws IOException if the verb refuses for another reason
     */
    public void setUp(List<String> tool, Path memberHome, Ddl ddl) throws IOException {
        Files.createDirectories(folder);
        Outcome said = runVerb(tool, memberHome, "first");
        if (!said.ready()) {
            for (String statement : said.ddl()) {
                ddl.apply(statement);
            }
            said = runVerb(tool, memberHome, "second");
        }
        if (!said.ready()) {
            throw new IOException(
                    "catamaran companion refuses after its own DDL; see "
                            + folder.resolve("second-verb.log"));
        }
        outcome = said;
    }

    private Outcome runVerb(List<String> tool, Path memberHome, String attempt) throws IOException {
        List<String> command = new ArrayList<>(tool);
        command.addAll(List.of("companion", "--json", "--address", address));
        command.addAll(
                List.of(
                        "--nacos",
                        nacos.distribution().jar().resolveSibling("..").normalize().toString()));
        command.addAll(List.of("--java", nacos.java().toString()));
        command.addAll(List.of("--home", memberHome.toString()));
        command.addAll(List.of("--companion-home", folder.resolve("home").toString()));
        Path log = folder.resolve(attempt + "-verb.log");
        ServerProcess verb =
                ServerProcess.start(
                        command, Map.of("CUSTOM_NACOS_MEMORY", "-Xms192m -Xmx384m"), folder, log);
        verb.awaitEnd(LIMIT);
        verb.kill();
        for (String line : Files.readAllLines(log)) {
            if (line.startsWith("{")) {
                return JsonMapper.shared().readValue(line, Outcome.class);
            }
        }
        throw new IOException(
                "catamaran companion printed no JSON:\n" + TextTail.of(log, TAIL_LINES));
    }

    /** The value for {@code catamaran.config.upstream}. */
    public String upstream() {
        return requireNonNull(outcome, "not set up").upstream();
    }

    /**
     * Runs the command that the verb printed, and waits until the server answers.
     *
     * @throws IOException if it ended or took too long
     */
    public void start() throws IOException {
        List<String> command = requireNonNull(outcome, "not set up").command();
        String options =
                "-XX:TieredStopAtLevel=1 -Djava.net.preferIPv4Stack=true -Duser.home=" + folder;
        Path console = folder.resolve("console.log");
        ServerProcess started =
                ServerProcess.start(
                        ChildCommand.endingWithThisJvm(command),
                        Map.of("JAVA_TOOL_OPTIONS", options),
                        folder.resolve("home"),
                        console);
        process = started;
        try (NacosApi api = new NacosApi(address)) {
            Awaitility.await()
                    .atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> !started.isAlive() || api.get("/v1/cs/health", Map.of()).isOk());
        } catch (ConditionTimeoutException e) {
            throw new IOException(
                    "the companion is not up:\n" + TextTail.of(console, TAIL_LINES), e);
        }
        if (!started.isAlive()) {
            throw new IOException("the companion ended:\n" + TextTail.of(console, TAIL_LINES));
        }
    }

    /** Sends SIGTERM, and kills it if it does not end. */
    public void stop() {
        if (process != null && !process.stop(STOP_LIMIT)) {
            kill();
        }
    }

    /** Ends it as a power cut would. */
    public void kill() {
        if (process != null) {
            process.kill();
        }
    }

    @Override
    public void close() {
        kill();
    }
}
