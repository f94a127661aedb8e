package dev.catamaran.tool.command.common;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.admin.StatusText;
import dev.catamaran.tool.live.nacos.LiveServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.json.JsonMapper;

/** The options and the endings that status, phase, hold and release share. */
public final class MemberOptions {

    /** An order waits for a commit, and perhaps for an election. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    /** What a verb does with the member. */
    public interface Work {
        int run(AdminClient member) throws IOException, InterruptedException;
    }

    @Option(
            names = "--member",
            required = true,
            paramLabel = "ADDRESS",
            description = "Any Catamaran member, as HOST:PORT or a URL.")
    private String member = "";

    @Option(names = "--json", description = "Print the answer as one line of JSON.")
    private boolean json;

    @Mixin private AdminLogin login = new AdminLogin();

    public boolean json() {
        return json;
    }

    /** Reads the value of {@code --member}; the path of a page that was copied is dropped. */
    public static ServerAddress address(String written, CommandSpec verb) {
        String text = written.strip();
        String url =
                (text.contains("://") ? text : "http://" + text)
                        .replaceAll("(://[^/]+)/(catamaran|nacos)([/#?].*)?$", "$1");
        return ServerAddress.parse(url)
                .orElseThrow(
                        () ->
                                new ParameterException(
                                        verb.commandLine(),
                                        "--member is no address: write HOST:PORT, without a user"
                                                + " or a password"));
    }

    public int run(CommandSpec verb, Work work) throws IOException, InterruptedException {
        ServerAddress address = address(member, verb);
        String token = login.token(verb);
        Credentials credentials = token.isEmpty() ? login.credentials(verb) : Credentials.NONE;
        try (LiveServer server = new LiveServer(address, credentials, ANSWER_LIMIT, ANSWER_LIMIT)) {
            return work.run(new AdminClient(server, token, () -> jobToken(verb)));
        } catch (RefusedException refused) {
            printJson(verb, Map.of("refused", String.valueOf(refused.getMessage())));
            return Refusals.print(refused.getMessage() + ".", verb);
        } catch (IOException e) {
            String why = unreachable(e);
            printJson(verb, Map.of("failed", why));
            throw new IOException(why, e);
        }
    }

    /** A command in a member's container finds the token as that member does. */
    private static Optional<String> jobToken(CommandSpec verb) throws IOException {
        Optional<Path> file =
                JobToken.path(System.getenv()).map(Path::of).filter(one -> !Files.notExists(one));
        return file.isEmpty()
                ? Optional.empty()
                : Optional.of(new Passwords("FROM", verb).token(file.get()));
    }

    public String unreachable(IOException e) {
        return "%s cannot be asked: %s. Check the address, or name another member"
                .formatted(member.strip(), e.getMessage());
    }

    public void printJson(CommandSpec verb, Object value) {
        if (json) {
            PrintWriter out = verb.commandLine().getOut();
            out.println(JsonMapper.shared().writeValueAsString(value));
            out.flush();
        }
    }

    /** Prints what became of an order, and returns the exit code. */
    public int print(CommandSpec verb, OrderResult result) {
        printJson(verb, result);
        if (!json) {
            PrintWriter to =
                    result.accepted() ? verb.commandLine().getOut() : verb.commandLine().getErr();
            StatusText.of(result).forEach(to::println);
            to.flush();
        }
        return switch (result.verdict()) {
            case OrderResult.REFUSED -> ExitCodes.REFUSED;
            case OrderResult.UNKNOWN -> ExitCodes.UNKNOWN;
            case OrderResult.FELL_BACK -> ExitCodes.FAILED;
            default -> ExitCodes.DONE;
        };
    }
}
