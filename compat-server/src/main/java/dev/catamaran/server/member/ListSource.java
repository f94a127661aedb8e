package dev.catamaran.server.member;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where the member list of a cluster is written. Its {@link Object#toString()} is the name under
 * which operators know it.
 */
public interface ListSource extends AutoCloseable {

    /**
     * What is written there now, in the form of a {@code cluster.conf}.
     *
     * @throws IOException if it cannot be read, or is not to be used yet
     */
    String read() throws IOException;

    /**
     * The list to start with; may wait for it.
     *
     * @throws IOException if there is none
     */
    default String first() throws IOException {
        return read();
    }

    /** Time between two looks. */
    Duration pause();

    /** Told which list this member lives by, at the start and after each change. */
    default void inForce(List<String> members) {}

    /** Whether {@link #edit} can be done there. */
    default boolean isOurs() {
        return false;
    }

    /**
     * Writes a member into what is written there, or takes it out, and leaves the rest alone.
     *
     * @param member {@code ip:port}
     * @param comes whether it comes
     * @throws IOException if it cannot be written; what was there is still there then
     */
    default void edit(String member, boolean comes) throws IOException {
        throw new IOException(this + " is not this member's to write");
    }

    /**
     * What the source knows beside the list that it gives, and an operator should; asked at each
     * look.
     */
    default Optional<String> remark() {
        return Optional.empty();
    }

    /**
     * Goes by another lookup from now on.
     *
     * @param type {@code file} or {@code address-server}
     * @param members the list in force, which that lookup must name
     * @throws IOException if nothing was changed; says why and what to do
     */
    default void switchTo(String type, List<String> members) throws IOException {
        throw noOtherLookup();
    }

    /** The refusal of a switch by a member that knows of no such lookup. */
    static IOException noOtherLookup() {
        return new IOException(
                "only a member that was started with an address server can switch its lookup;"
                        + " change catamaran.members and restart this one");
    }

    @Override
    default void close() {}
}
