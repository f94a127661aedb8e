package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.ListSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member list that DNS seeds once. From then on it is stored in the home and changed only by join
 * and leave orders; DNS is polled just to suggest such orders. DNS omits a restarting member as it
 * does a removed one, so following it could give up a majority during a restart.
 */
public final class DnsSeededList implements ListSource {

    private static final Logger LOG = LoggerFactory.getLogger(DnsSeededList.class);

    private final CachedList first;
    private final Path home;
    private final String self;
    private final ListFile kept;

    /** Touched by the thread that watches the list. */
    private long askAtNanos = System.nanoTime();

    private List<String> named = List.of();

    /**
     * A list of which the home may have a copy already.
     *
     * @param first asked if it has none
     * @param home home of this member
     * @param self address of this member
     */
    public DnsSeededList(CachedList first, Path home, String self) {
        this.first = requireNonNull(first, "first is null");
        this.home = requireNonNull(home, "home is null");
        this.self = requireNonNull(self, "self is null");
        this.kept = new ListFile(CachedList.file(home), port());
    }

    private int port() {
        return Integer.parseInt(self.substring(self.lastIndexOf(':') + 1));
    }

    /** One that was alone has no cluster to keep. */
    @Override
    public String first() throws IOException {
        List<String> last = CachedList.of(home, port());
        return last.size() > 1 && last.contains(self) ? String.join("\n", last) : first.first();
    }

    @Override
    public String read() throws IOException {
        return kept.read();
    }

    /** An answer that is empty, short or missing says nothing. */
    @Override
    public Optional<String> remark() {
        if (System.nanoTime() - askAtNanos >= 0) {
            try {
                named = first.read().lines().toList();
            } catch (IOException unusable) {
                named = List.of();
                LOG.debug(
                        "member-list source={} not-used because=\"{}\"",
                        first,
                        unusable.getMessage());
            }
            askAtNanos = System.nanoTime() + first.pause().toNanos();
        }
        List<String> members = CachedList.of(home, port());
        List<String> came = named.stream().filter(one -> !members.contains(one)).toList();
        List<String> gone = members.stream().filter(one -> !named.contains(one)).toList();
        if (!came.isEmpty()) {
            return Optional.of(
                    first
                            + " names "
                            + came
                            + " beside the members: order join (POST /catamaran/v1/members), or"
                            + " stop what has left");
        }
        return named.isEmpty() || gone.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        first
                                + " no longer names "
                                + gone
                                + ": if that is for good, order leave (POST"
                                + " /catamaran/v1/members)");
    }

    @Override
    public Duration pause() {
        return kept.pause();
    }

    @Override
    public boolean isOurs() {
        return kept.isOurs();
    }

    @Override
    public void edit(String member, boolean comes) throws IOException {
        kept.edit(member, comes);
    }

    @Override
    public void close() {
        first.close();
    }

    @Override
    public String toString() {
        return kept + ", which " + first + " has begun";
    }
}
