package dev.catamaran.tool.plan;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.plan.Situation.Storage;
import dev.catamaran.tool.release.DerbyRemedy;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.ReleaseDifferences;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.NacosTables;
import java.util.ArrayList;
import java.util.List;

/** What releases changed that an operator must prepare, each said at the step that crosses it. */
final class Changes {

    private static final List<Trait> SCHEMA_CHANGES =
            List.of(Trait.HAS_PERMISSIONS, Trait.HAS_ENCRYPTION_COLUMN, Trait.HAS_GRAY_TABLE);

    private Changes() {}

    /** What the step from {@code here} to {@code to} crosses. */
    static List<String> between(Situation here, MemberVersion to) {
        List<String> texts = new ArrayList<>(crossed(here, to, here.storage() != Storage.EMBEDDED));
        if (here.storage() == Storage.EMBEDDED
                && Trait.HAS_ENCRYPTION_COLUMN.isGained(here.from(), to)) {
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
        for (NacosReleases.Preparation change : NacosReleases.PREPARATIONS) {
            boolean crossed =
                    here.from().compareTo(change.releases().first()) < 0
                            && change.releases().contains(to);
            if (crossed && (database || !change.database())) {
                texts.add(change.text());
            }
        }
        texts.addAll(ReleaseDifferences.preconditions(here.from().text(), to.text()));
        return texts;
    }

    /** The commands that extend an external database for this step; none if it needs nothing. */
    static List<String> schemaCommands(Situation here, MemberVersion to) {
        if (here.storage() == Storage.EMBEDDED
                || SCHEMA_CHANGES.stream().noneMatch(change -> change.isGained(here.from(), to))) {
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
        return NacosTables.knows(to) ? to : Trait.NACOS_3.first();
    }
}
