package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.MemberListText;
import dev.catamaran.server.scale.Seat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells other members which list this one goes by, and writes into its file what they order. */
public final class SeatDesk {

    private static final Logger LOG = LoggerFactory.getLogger(SeatDesk.class);

    /** Where the list stands that was told at the start, for good. */
    private static final String TOLD = "its settings (--members), until its next start";

    private final MemberList list;
    private final Optional<ListSource> source;
    private final Readiness readiness;
    private final BooleanSupplier empty;

    /**
     * A desk.
     *
     * @param list what this member goes by
     * @param source where it is written; empty if it was told
     * @param readiness whether this member can serve
     * @param empty whether its home holds no record, and no trace of any
     */
    public SeatDesk(
            MemberList list,
            Optional<ListSource> source,
            Readiness readiness,
            BooleanSupplier empty) {
        this.list = requireNonNull(list, "list is null");
        this.source = requireNonNull(source, "source is null");
        this.readiness = requireNonNull(readiness, "readiness is null");
        this.empty = requireNonNull(empty, "empty is null");
    }

    /** This member's own seat. */
    public Seat seat() {
        List<String> listed = list.get().listed();
        Optional<String> refused = list.refused();
        List<String> written = listed;
        if (source.map(ListSource::isOurs).orElse(false)) {
            try {
                written = written(source.get().read());
            } catch (IOException e) {
                refused = Optional.of(source.get() + " cannot be read: " + e.getMessage());
            }
        }
        // a change that this member has not seen yet is one that is under way
        if (refused.isEmpty() && !written.equals(listed)) {
            refused = Optional.of(source.orElseThrow() + " says " + written + " by now");
        }
        return new Seat(
                list.get().self(),
                listed,
                written,
                source.map(ListSource::toString).orElse(TOLD),
                source.map(ListSource::isOurs).orElse(false),
                refused,
                readiness.takesWrites(),
                empty.getAsBoolean());
    }

    private List<String> written(String text) {
        String self = list.get().self();
        int port = Integer.parseInt(self.substring(self.lastIndexOf(':') + 1));
        return MemberListText.ofFile(text, port, "the list").addresses();
    }

    /** Writes a member into this one's list, or takes it out; empty if that is done. */
    public Optional<String> edit(String member, boolean comes) {
        if (source.isEmpty()) {
            return Optional.of("its list comes from " + TOLD);
        }
        try {
            source.get().edit(member, comes);
            LOG.info("member-list source={} {}={}", source.get(), comes ? "in" : "out", member);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(source.get() + " cannot be written: " + e.getMessage());
        }
    }
}
