package dev.catamaran.tool.command;

import dev.catamaran.tool.cluster.AdminClient;
import dev.catamaran.tool.cluster.OrderResult;
import dev.catamaran.tool.cluster.StatusText;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.LiveServer;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.json.JsonMapper;

/** The options and the endings that status, phase, hold and release share. */
final class MemberOptions {

    /** An order waits for a commit, and perhaps for an election. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(20);

    /** What a verb does with the member. */
    interface Work {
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

    boolean json() {
        return json;
    }

    /** Reads the value of {@code --member}; the path of a page that was copied is dropped. */
    static ServerAddress address(String written, CommandSpec verb) {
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

    int run(CommandSpec verb, Work work) throws IOException, InterruptedException {
        ServerAddress address = address(member, verb);
        String token = login.token(verb);
        Credentials credentials = token.isEmpty() ? login.credentials(verb) : Credentials.NONE;
        try (LiveServer server = new LiveServer(address, credentials, ANSWER_LIMIT, ANSWER_LIMIT)) {
            return work.run(new AdminClient(server, token));
        } catch (RefusedException refused) {
            printJson(verb, Map.of("refused", String.valueOf(refused.getMessage())));
            return Refusals.print(refused.getMessage() + ".", verb);
        } catch (IOException e) {
            String why = unreachable(e);
            printJson(verb, Map.of("failed", why));
            throw new IOException(why, e);
        }
    }

    String unreachable(IOException e) {
        return "%s cannot be asked: %s. Check the address, or name another member"
                .formatted(member.strip(), e.getMessage());
    }

    void printJson(CommandSpec verb, Object value) {
        if (json) {
            PrintWriter out = verb.commandLine().getOut();
            out.println(JsonMapper.shared().writeValueAsString(value));
            out.flush();
        }
    }

    /** Prints what became of an order, and returns the exit code. */
    int print(CommandSpec verb, OrderResult result) {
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
