package dev.catamaran.server.boot;

import static java.util.Objects.requireNonNull;

import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.server.disk.DurableFile;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.stack.jraft.NewGroups;
import dev.catamaran.server.stack.jraft.NewGroups.Stage;
import dev.catamaran.server.stack.legacy.LegacyStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first moments of a new member of several: it asks the others whether their cluster has begun,
 * and elects nobody before it knows. Two new ones would outvote a third that holds all the records.
 */
final class Founding {

    private static final Logger LOG = LoggerFactory.getLogger(Founding.class);

    /** A server that is started together with this one answers by then, on a slow machine too. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final NewGroups groups;
    private final LegacyStack legacy;
    private final MemberRoster roster;
    private final Path mark;
    private final LongSupplier nanoTime;
    private final long startedNanos;
    private volatile Stage stage = Stage.ASKS;
    private volatile boolean lacks;

    /**
     * A founding; does nothing by itself.
     *
     * @param home keeps in mind that this member lacks what the others hold
     */
    Founding(
            NewGroups groups,
            LegacyStack legacy,
            MemberRoster roster,
            Path home,
            LongSupplier nanoTime) {
        this.groups = requireNonNull(groups, "groups is null");
        this.legacy = requireNonNull(legacy, "legacy is null");
        this.roster = requireNonNull(roster, "roster is null");
        this.mark = home.resolve("data").resolve("catamaran").resolve("newcomer");
        this.lacks = Files.exists(mark);
        this.nanoTime = requireNonNull(nanoTime, "nanoTime is null");
        this.startedNanos = nanoTime.getAsLong();
    }

    /** Does what can be done now; to be called often. */
    void look() {
        if (stage != Stage.VOTES || groups.areOpen()) {
            boolean patient = nanoTime.getAsLong() - startedNanos < PATIENCE.toNanos();
            Stage next = groups.look(roster.planned(), roster.others(), patient);
            if (next == Stage.IS_LET_IN && stage == Stage.ASKS) {
                LOG.info("newcomer: the others have begun without this member, and let it in");
                write();
            }
            stage = next;
        }
        if (lacks && hasCaughtUp()) {
            remove();
        }
    }

    /** Why this member must not campaign in the legacy raft; empty if it may. */
    Optional<String> heldBack() {
        if (roster.planned().size() == 1) {
            return Optional.empty();
        }
        if (stage == Stage.ASKS) {
            return Optional.of("it is new, and asks the others whether their cluster has begun");
        }
        return lacks
                ? Optional.of("it is new, and has not got yet what the others hold")
                : Optional.empty();
    }

    /** A real leader has no positions; whoever follows one plays by its rules. */
    private boolean hasCaughtUp() {
        return legacy.state()
                .filter(now -> now.followsReal() || !now.reached().equals(Position.NONE))
                .isPresent();
    }

    private void write() {
        try {
            DurableFile.write(mark, "lacks what the others hold\n");
            lacks = true;
        } catch (IOException e) {
            // to go on without it could delete what the others hold after the next restart
            throw new UncheckedIOException(e);
        }
    }

    private void remove() {
        try {
            Files.delete(mark);
            lacks = false;
            LOG.info("newcomer: has got what the others hold");
        } catch (IOException e) {
            LOG.warn("mark-not-removed file={} because=\"{}\"", mark, e.toString());
        }
    }
}
