package dev.catamaran.tool.explain;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.catamaran.tool.explain.Finding.Severity;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.replay.PublicRoutes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells which clients would be refused if authentication were enabled. A server without it records
 * no user, but an SDK that has credentials logs in all the same, and the access log shows that.
 *
 * @param loggedIn the addresses from which a login has succeeded
 * @param overHttp the addresses from which SDKs of 1.x have called
 */
public record ClientLogins(boolean hasLogs, Set<String> loggedIn, Set<String> overHttp) {
    public static final ClientLogins WITHOUT_LOGS = new ClientLogins(false, Set.of(), Set.of());

    /** The start of a line in the patterns of Nacos's archives and images. */
    private static final Pattern LINE =
            Pattern.compile("([0-9a-fA-F.:]{3,45}) [^\"]*\"([A-Z]+) ([^ ?]+)[^\"]*\" (\\d{3})\\b");

    /** Reads Tomcat's access logs, each of which must have a request. */
    public static ClientLogins read(List<Path> logs) throws RefusedException {
        Set<String> loggedIn = new TreeSet<>();
        Set<String> overHttp = new TreeSet<>();
        for (Path log : logs) {
            boolean understood = false;
            try (BufferedReader lines = Files.newBufferedReader(log, ISO_8859_1)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    Matcher call = LINE.matcher(line);
                    if (call.region(0, Math.min(line.length(), 8_000)).find()) {
                        understood = true;
                        String path = call.group(3).replaceFirst("^.*?(?=/v\\d/)", "");
                        if (PublicRoutes.isLogin(path)
                                && call.group(4).equals("200")
                                && !line.contains("Catamaran")
                                && !line.contains("Mozilla")) {
                            loggedIn.add(call.group(1));
                        } else if ((PublicRoutes.isLongPoll(path)
                                        || path.endsWith("/instance/beat"))
                                && !line.contains("Nacos-Server")
                                && !line.contains("Catamaran")) {
                            overHttp.add(call.group(1));
                        }
                    }
                }
            } catch (IOException e) {
                throw new RefusedException(
                        log
                                + " cannot be read. Name a server's access log, such as"
                                + " logs/access_log.DATE.log");
            }
            if (!understood) {
                throw new RefusedException(
                        log
                                + " has no line of an access log. Name a server's"
                                + " logs/access_log.DATE.log, as plain text");
            }
        }
        return new ClientLogins(!logs.isEmpty(), loggedIn, overHttp);
    }

    /** Takes the addresses of the gRPC connections, unless they cannot be read. */
    Finding finding(Optional<Set<String>> connected) {
        Set<String> others = new TreeSet<>(connected.orElse(Set.of()));
        others.addAll(overHttp);
        others.removeAll(loggedIn);
        String unseen =
                "Nacos cannot tell apart the applications at one address, and does not show whether"
                    + " a user has the permissions that it needs. A script that calls only now and"
                    + " then is not listed";
        String last =
                "give each user its permissions, and then set nacos.core.auth.enabled=true on every"
                        + " server";
        if (!hasLogs) {
            return new Finding(
                    "client-logins",
                    Severity.NOTE,
                    0,
                    "",
                    "now",
                    "clients need no login, and it is unknown which of them have credentials",
                    "only the access logs show a login. " + unseen,
                    others.stream().map(address -> address + ": connected").toList(),
                    List.of(
                            "add --access-log with the logs of every server for the last token"
                                    + " lifetime, 5 hours by default",
                            last));
        }
        List<String> evidence =
                Stream.concat(
                                others.stream().map(address -> address + ": no login seen"),
                                loggedIn.stream().map(address -> address + ": has logged in"))
                        .toList();
        List<String> remedy = new ArrayList<>();
        if (connected.isEmpty()) {
            remedy.add(
                    "pass an administrator's credentials, since a server has not listed its gRPC"
                            + " clients");
        }
        if (!others.isEmpty()) {
            remedy.add(
                    "set username and password in the applications without a login, and run doctor"
                            + " again");
        }
        remedy.add(last);
        return new Finding(
                "client-logins",
                Severity.NOTE,
                0,
                "",
                "now",
                "clients need no login; addresses that logged in: %d; addresses that did not: %s"
                        .formatted(
                                loggedIn.size(),
                                connected.isPresent()
                                        ? Integer.toString(others.size())
                                        : "unknown"),
                "an SDK logs in once in each token lifetime, at one server, so the logs must cover"
                        + " that time at all servers. "
                        + unseen,
                evidence,
                remedy);
    }
}
