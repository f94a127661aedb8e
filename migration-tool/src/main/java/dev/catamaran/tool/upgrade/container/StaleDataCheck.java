package dev.catamaran.tool.upgrade.container;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the data that an earlier upgrade has set aside, after a return to the old release by hand.
 * The next upgrade would take that copy for its own, and start on stale data.
 */
public final class StaleDataCheck {
    public static final String CHECK = "earlier-attempt";
    private static final Pattern FOLDER =
            Pattern.compile("before-(\\d[\\w.-]*?)(\\.partial|\\.returning)?");

    private StaleDataCheck() {}

    /**
     * Looks into the container of a running server.
     *
     * @param running the server's release
     * @param exec the words with which an operator runs a command in that container
     */
    public static List<Finding> find(
            String address, String running, ContainerShell shell, String exec)
            throws IOException, InterruptedException {
        List<String> stale =
                shell.text("[ ! -d %1$s ] || ls %1$s".formatted(EngineCleanup.OLD_DATA))
                        .lines()
                        .map(FOLDER::matcher)
                        .filter(folder -> folder.matches() && isLater(folder.group(1), running))
                        .map(Matcher::group)
                        .toList();
        if (stale.isEmpty()) {
            return List.of();
        }
        String folders = String.join(" ", stale);
        String evidence =
                "Nacos %s runs, but %s still has %s from an earlier upgrade, so the target would start on stale data"
                        .formatted(running, EngineCleanup.OLD_DATA, folders);
        String remedy =
                "if the running server has the data that you want, move that copy aside: %s sh -c 'cd %s && mv %s \"$(mktemp -d earlier-XXXXXX)\"'"
                        .formatted(exec, EngineCleanup.OLD_DATA, folders);
        return List.of(new Finding(address, CHECK, evidence, remedy));
    }

    private static boolean isLater(String release, String running) {
        return MemberVersion.parse(release)
                .flatMap(one -> MemberVersion.parse(running).map(now -> one.compareTo(now) > 0))
                .orElse(true);
    }
}
