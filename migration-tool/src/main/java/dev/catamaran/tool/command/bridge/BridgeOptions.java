package dev.catamaran.tool.command.bridge;

import dev.catamaran.tool.bridge.cluster.BridgedCluster;
import dev.catamaran.tool.bridge.cluster.ClusterPair;
import dev.catamaran.tool.bridge.cluster.ServiceFilter;
import dev.catamaran.tool.bridge.plan.CopyMarks;
import dev.catamaran.tool.command.common.Passwords;
import dev.catamaran.tool.command.common.Refusals;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.ServerAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** The options and the output that all verbs of the bridge share. */
final class BridgeOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--old",
            required = true,
            split = ",",
            paramLabel = "ADDRESS",
            description = "Members of the old cluster (Nacos 1.1 to 2.x), separated by commas.")
    private List<String> older = new ArrayList<>();

    @Option(
            names = "--new",
            required = true,
            split = ",",
            paramLabel = "ADDRESS",
            description = "Members of the new cluster (Nacos 2.x or 3.x), separated by commas.")
    private List<String> newer = new ArrayList<>();

    @Option(
            names = "--only",
            paramLabel = "PATTERN",
            description = "Take only NAMESPACE/GROUP/NAME; * matches any text. May be repeated.")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--except",
            paramLabel = "PATTERN",
            description = "Leave NAMESPACE/GROUP/NAME out. May be repeated.")
    private List<String> except = new ArrayList<>();

    @Option(
            names = "--old-user",
            paramLabel = "USER",
            description =
                    "Log in at the old cluster as this user, with CATAMARAN_OLD_PASSWORD"
                            + " (default: CATAMARAN_OLD_USER).")
    private @Nullable String oldUser;

    @Option(
            names = "--old-password-file",
            paramLabel = "FILE",
            description = "File with the password of --old-user.")
    private @Nullable Path oldPassword;

    @Option(
            names = "--new-user",
            paramLabel = "USER",
            description =
                    "Log in at the new cluster as this user, with CATAMARAN_NEW_PASSWORD"
                            + " (default: CATAMARAN_NEW_USER).")
    private @Nullable String newUser;

    @Option(
            names = "--new-password-file",
            paramLabel = "FILE",
            description = "File with the password of --new-user.")
    private @Nullable Path newPassword;

    @Option(
            names = "--old-id",
            paramLabel = "ID",
            defaultValue = "catamaran-old",
            description =
                    "The old cluster's id in the marks of copies (default: ${DEFAULT-VALUE}).")
    private String oldId;

    @Option(
            names = "--new-id",
            paramLabel = "ID",
            defaultValue = "catamaran-new",
            description =
                    "The new cluster's id in the marks of copies (default: ${DEFAULT-VALUE}).")
    private String newId;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** Connects to nobody yet. */
    ClusterPair pair(boolean takeOver) throws IOException {
        List<ServerAddress> oldMembers = addresses("--old", older);
        List<ServerAddress> newMembers = addresses("--new", newer);
        if (!Collections.disjoint(oldMembers, newMembers)) {
            throw misuse("--old and --new name the same server. Name two separate clusters");
        }
        if (oldId.isBlank() || newId.isBlank() || oldId.equals(newId)) {
            throw misuse("--old-id and --new-id must be two different ids");
        }
        ServiceFilter filter;
        try {
            filter = new ServiceFilter(only, except);
        } catch (IllegalArgumentException e) {
            throw misuse("--only or --except: " + e.getMessage());
        }
        Credentials oldLogin =
                new Passwords("OLD", spec).credentials(oldUser, oldPassword, System.getenv());
        Credentials newLogin =
                new Passwords("NEW", spec).credentials(newUser, newPassword, System.getenv());
        return new ClusterPair(
                new BridgedCluster("old", oldMembers, oldLogin),
                new BridgedCluster("new", newMembers, newLogin),
                filter,
                new CopyMarks(oldId, newId),
                takeOver);
    }

    private List<ServerAddress> addresses(String option, List<String> written) {
        List<ServerAddress> addresses = new ArrayList<>();
        for (String text :
                written.stream().map(String::strip).filter(one -> !one.isEmpty()).toList()) {
            // the text is not repeated in the message, because it may hold a password
            addresses.add(
                    ServerAddress.parse(text.contains("://") ? text : "http://" + text)
                            .orElseThrow(() -> malformed(option, addresses.size() + 1)));
        }
        if (addresses.isEmpty()) {
            throw malformed(option, 1);
        }
        return addresses;
    }

    private ParameterException malformed(String option, int position) {
        return misuse(
                "address %d of %s is malformed. Write ip:port or a URL, and give a login by %s-user"
                        .formatted(position, option, option));
    }

    ParameterException misuse(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    boolean json() {
        return json;
    }

    /** Prints a result: the record as one line of JSON, or the lines. */
    void print(Object result, List<String> lines) {
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(JsonMapper.shared().writeValueAsString(result));
        } else {
            lines.forEach(line -> out.println(printable(line)));
        }
        out.flush();
    }

    void progress(String line) {
        spec.commandLine().getErr().println(line);
        spec.commandLine().getErr().flush();
    }

    int refuse(RefusedException refusal) {
        if (json) {
            print(Map.of("refused", refusal.getMessage()), List.of());
        }
        return Refusals.print(printable(refusal.getMessage()) + ".", spec);
    }

    /** Names come from the clusters' clients, and must not steer the terminal. */
    static String printable(String text) {
        return text.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "?");
    }
}
