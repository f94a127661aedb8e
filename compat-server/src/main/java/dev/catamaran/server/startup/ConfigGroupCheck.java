package dev.catamaran.server.startup;

import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.report.ConfigGroup;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.settings.SettingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a new member from taking the place of a real server without which the cluster's
 * configurations could neither be read nor written (ADR 0009).
 */
public final class ConfigGroupCheck {

    private static final String WAY_OUT =
            "move the configurations to an external database first"
                    + " (docs/members/preflight.md#embedded-storage), or, if none of"
                    + " them is needed, start with --set "
                    + SettingKey.CONFIG_GROUP.key()
                    + "=give-up";

    private ConfigGroupCheck() {}

    /**
     * Why the member must not start; empty when it may. Asks the other members, changes nothing.
     */
    public static Optional<StartRefusal> run(ServerSettings settings) {
        List<String> others = settings.others();
        if (settings.givesUpConfigGroup()
                || others.isEmpty()
                || Files.exists(HomeMarker.file(settings.home()))) {
            return Optional.empty();
        }
        try (HttpMemberClient client = settings.memberClient(() -> "")) {
            client.start();
            return refusal(settings.self(), ConfigGroup.ask(client, others));
        } catch (IOException e) {
            // its own address is none of this machine: the next check says it better
            return Optional.empty();
        }
    }

    /**
     * Why all servers of a cluster must not become ours at once: then nobody has their
     * configurations.
     *
     * @param raft the folder of a real server's groups
     */
    static Optional<StartRefusal> whole(ServerSettings settings, Path raft) {
        Path group = raft.resolve(ConfigGroup.NAME);
        return settings.givesUpConfigGroup() || !Files.isDirectory(group)
                ? Optional.empty()
                : Optional.of(
                        new StartRefusal(
                                "this cluster keeps its configurations in its own servers (embedded"
                                        + " storage), and Catamaran does not serve them",
                                group.toString(),
                                WAY_OUT));
    }

    /** Pure. */
    static Optional<StartRefusal> refusal(String self, ConfigGroup group) {
        return group.standsWithout(self)
                ? Optional.empty()
                : Optional.of(
                        new StartRefusal(
                                "this cluster keeps its configurations in its own servers (embedded"
                                        + " storage): without a server at this address only "
                                        + group.voters().keySet()
                                        + " of "
                                        + group.ifAmong(self).orElseThrow().size()
                                        + " are left to keep them, which is no majority; nobody"
                                        + " could read or write a configuration",
                                self,
                                WAY_OUT));
    }
}
