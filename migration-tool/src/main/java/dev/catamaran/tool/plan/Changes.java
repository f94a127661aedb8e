package dev.catamaran.tool.plan;

import static dev.catamaran.tool.release.NacosReleases.version;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.release.DerbyRemedy;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.schema.NacosTables;
import java.util.ArrayList;
import java.util.List;

/** What releases changed that an operator must prepare, each said at the step that crosses it. */
final class Changes {

    /**
     * One change.
     *
     * @param since first version that has it
     * @param until first version to which it no longer applies
     * @param embeddedToo whether it also concerns configuration inside the servers
     * @param text what to do
     */
    private record Change(
            MemberVersion since, MemberVersion until, boolean embeddedToo, String text) {
        Change until(String version) {
            return new Change(since, version(version), embeddedToo, text);
        }
    }

    private static final MemberVersion ENCRYPTION = version("2.1.0");
    private static final List<MemberVersion> SCHEMA_CHANGES =
            List.of(version("1.2.0"), ENCRYPTION, version("2.5.0"));
    private static final MemberVersion NEVER = version("999.0.0");

    private static final List<Change> CHANGES =
            List.of(
                    change(
                            "1.2.0",
                            false,
                            "the database has the tables users, roles and permissions"),
                    change(
                            "1.4.0",
                            true,
                            "port P-1000 (raft) is open between members: once all run 1.4.0 or"
                                    + " later they leave the 1.x raft for JRaft, for good"),
                    change(
                            "1.4.1",
                            true,
                            "with auth on, nacos.core.auth.server.identity.key/value are the same"
                                + " on every node, and"
                                + " nacos.core.auth.enable.userAgentAuthWhite=true stays until no"
                                + " server below 1.4.1 is left"),
                    change(
                                    "1.4.5",
                                    true,
                                    "with auth on, the token secret key is set, and the same on"
                                            + " every node: the shipped file has none any more")
                            .until("2.0.0"),
                    change(
                            "2.0.0",
                            true,
                            "ports P+1000 and P+1001 (gRPC) are open between members and to"
                                    + " clients, as TCP with the same offset through every load"
                                    + " balancer; P-1000 (raft) between members only"),
                    change(
                            "2.0.0",
                            true,
                            "clients may stay at 1.x; a 2.x client never works with a 1.x server,"
                                    + " so servers go first"),
                    change(
                            "2.1.0",
                            false,
                            "the database has the column encrypted_data_key in config_info,"
                                    + " config_info_beta and his_config_info, with a default of ''"
                                    + " so that older servers can still write"),
                    change(
                            "2.2.1",
                            true,
                            "with auth on, nacos.core.auth.plugin.nacos.token.secret.key (base64,"
                                    + " 32 bytes or more) and the pair"
                                    + " nacos.core.auth.server.identity.key/value are set to the"
                                    + " same text on every node: they have no default any more, and"
                                    + " running tokens stay valid only if the key is the same"),
                    change(
                            "2.3.0",
                            true,
                            "no client sends metadata of more than 1,024 characters in all, a"
                                + " namespace id with other characters than letters, digits, _ and"
                                + " -, a namespace id or cluster name of more than 64, or a service"
                                + " name with blanks or Chinese characters: these are refused now,"
                                + " unless nacos.core.param.check.enabled=false"),
                    change(
                            "2.4.0",
                            true,
                            "with auth on and no admin yet, someone sets the password of the user"
                                    + " nacos at the first start: there is no default any more"),
                    change(
                            "2.5.0",
                            false,
                            "the database has the table config_info_gray and the new columns of"
                                    + " his_config_info; third-party datasource plugins know them"),
                    change("3.0.0", true, "every node has Java 17 or later"),
                    change(
                            "3.0.0",
                            true,
                            "nacos.core.auth.plugin.nacos.token.secret.key and"
                                + " nacos.core.auth.server.identity.key/value are set, the same on"
                                + " every node, even with nacos.core.auth.enabled=false: admin and"
                                + " console logins are on by default, and no node starts without"
                                + " these"),
                    change(
                            "3.0.0",
                            true,
                            "server.port and server.servlet.contextPath are given as"
                                    + " nacos.server.main.port and nacos.server.contextPath"),
                    change(
                            "3.0.0",
                            true,
                            "the console has a port of its own (8080): probes and links are"
                                    + " changed"),
                    change(
                            "3.0.0",
                            true,
                            "the namespaces '' and public become one: look for configuration that"
                                    + " exists in both"),
                    change(
                                    "3.0.0",
                                    true,
                                    "v1 and v2 admin calls, and console calls at the console's"
                                        + " port, are off by default (410) unless"
                                        + " nacos.core.api.compatibility.admin.enabled and"
                                        + " nacos.core.api.compatibility.console.enabled are true;"
                                        + " clients keep working")
                            .until("3.2.0"),
                    change(
                            "3.1.0",
                            false,
                            "the database has what conf/mysql-schema.sql of that release adds:"
                                    + " catamaran schema knows releases up to 3.0"),
                    change(
                            "3.2.0",
                            true,
                            "the v1 and v2 HTTP APIs are gone. Clients below 2.0, scripts, and"
                                + " persistent instances of Java SDKs before 2.3 need the plugin"
                                + " nacos-api-legacy-adapter: pass its jar to upgrade init with"
                                + " --plugin, or with --then-plugin for the release of --then"));

    private Changes() {}

    private static Change change(String since, boolean embeddedToo, String text) {
        return new Change(version(since), NEVER, embeddedToo, text);
    }

    /** What the step from {@code here} to {@code to} crosses. */
    static List<String> between(Situation here, MemberVersion to) {
        List<String> texts = new ArrayList<>(crossed(here, to, here.storage() != Storage.EMBEDDED));
        if (here.storage() == Storage.EMBEDDED && crosses(here, to, ENCRYPTION)) {
            texts.add(
                    "Derby lacks the column encrypted_data_key, and Nacos does not add it. To keep"
                            + " the configuration, "
                            + DerbyRemedy.TEXT);
        }

        return texts;
    }

    static List<String> besidesTheDatabase(Situation here, MemberVersion to) {
        return crossed(here, to, false);
    }

    private static List<String> crossed(Situation here, MemberVersion to, boolean database) {
        List<String> texts = new ArrayList<>();
        for (Change change : CHANGES) {
            boolean crossed = crosses(here, to, change.since()) && to.compareTo(change.until()) < 0;
            boolean concerns = change.embeddedToo() || database;
            if (crossed && concerns) {
                texts.add(change.text());
            }
        }
        texts.addAll(ReleaseDifferences.preconditions(here.from().text(), to.text()));
        return texts;
    }

    /** The commands that extend an external database for this step; none if it needs nothing. */
    static List<String> schemaCommands(Situation here, MemberVersion to) {
        if (here.storage() == Storage.EMBEDDED
                || SCHEMA_CHANGES.stream().noneMatch(since -> crosses(here, to, since))) {
            return List.of();
        }
        String options = " --home HOME --to " + schemaVersion(to);
        return List.of(
                "catamaran schema plan"
                        + options
                        + "      # prints the DDL, and which steps lock a table",
                "catamaran schema apply"
                        + options
                        + "      # once, before the first node; the servers stay up");
    }

    /** The nearest version that {@code catamaran schema} knows. */
    static MemberVersion schemaVersion(MemberVersion to) {
        return NacosTables.knows(to) ? to : version("3.0.0");
    }

    private static boolean crosses(Situation here, MemberVersion to, MemberVersion since) {
        return here.from().compareTo(since) < 0 && to.compareTo(since) >= 0;
    }
}
