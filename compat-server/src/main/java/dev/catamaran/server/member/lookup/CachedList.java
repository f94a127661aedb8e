package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.disk.DurableFile;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberListText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member list from a network source, with the last list in force cached in the home, so that a
 * member can restart while the source is down.
 */
public final class CachedList implements ListSource {

    /** Without a list there is nothing to start with, so it is worth a minute of waiting. */
    private static final int ATTEMPTS = 30;

    /** With one in the home only a short hitch is waited for. */
    private static final int ATTEMPTS_IF_KNOWN = 3;

    private static final Duration BETWEEN = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(CachedList.class);

    private final ListSource source;
    private final Path file;
    private final int defaultPort;
    private final Duration between;

    /**
     * A list with a memory.
     *
     * @param source asked for the list
     * @param home home of this member
     * @param defaultPort port of addresses that name none
     */
    public CachedList(ListSource source, Path home, int defaultPort) {
        this(source, home, defaultPort, BETWEEN);
    }

    /** One that waits for another time between its first attempts. */
    CachedList(ListSource source, Path home, int defaultPort, Duration between) {
        this.source = requireNonNull(source, "source is null");
        this.file = file(home);
        this.defaultPort = defaultPort;
        this.between = requireNonNull(between, "between is null");
    }

    /** Where a home keeps the list. */
    static Path file(Path home) {
        return home.resolve("data").resolve("catamaran").resolve("members");
    }

    /** Keeps the list that a member starts with, wherever it is from. */
    public static void keep(Path home, List<String> members) throws IOException {
        DurableFile.write(file(home), String.join("\n", members) + "\n");
    }

    /**
     * Keeps a list that a member takes while it runs. One that cannot be kept is missed only at a
     * start without the source.
     */
    public static void keepNow(Path home, List<String> members) {
        try {
            keep(home, members);
        } catch (IOException e) {
            LOG.warn("member-list not-kept file={} because=\"{}\"", file(home), e.toString());
        }
    }

    /** Who was in the list when this home was last used; nobody if it does not say. */
    public static List<String> of(Path home, int defaultPort) {
        try {
            Path kept = file(home);
            return Files.isRegularFile(kept)
                    ? MemberListText.ofFile(Files.readString(kept), defaultPort, kept.toString())
                            .addresses()
                    : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /**
     * The list to start with where a file is read again while the member runs. One that has lost
     * everybody or one member is not gone by at once: {@link
     * dev.catamaran.server.member.MemberListWatch} first hears what the others say.
     *
     * @param written what the file says
     * @param last what the home was used with
     */
    public static List<String> atStart(List<String> written, List<String> last, String self) {
        boolean oneIsGone =
                written.size() == last.size() - 1
                        && written.contains(self)
                        && last.containsAll(written);
        return last.size() > 1 && last.contains(self) && (written.isEmpty() || oneIsGone)
                ? last
                : written;
    }

    /**
     * The list to start with: the source's, or the last one if the source has none to use.
     *
     * @throws IOException if there is neither
     */
    @Override
    public String first() throws IOException {
        Optional<String> last = last();
        int attempts = last.isPresent() ? ATTEMPTS_IF_KNOWN : ATTEMPTS;
        String said = "";
        for (int i = 0; i < attempts; i++) {
            if (i > 0) {
                LockSupport.parkNanos(between.toNanos());
            }
            try {
                return usable(source.read(), last);
            } catch (IOException away) {
                if (!said.equals(away.getMessage())) {
                    said = String.valueOf(away.getMessage());
                    LOG.warn("member-list source={} not-used because=\"{}\"", source, said);
                }
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IOException("interrupted while waiting for the member list");
            }
        }
        if (last.isEmpty()) {
            throw new IOException(said);
        }
        LOG.warn("member-list source={} is away, starts with the last list of {}", source, file);
        return last.get();
    }

    private String usable(String text, Optional<String> last) throws IOException {
        MemberListText list = MemberListText.ofFile(text, defaultPort, source.toString());
        if (!list.problems().isEmpty()) {
            throw new IOException(list.problems().get(0));
        }
        if (list.addresses().isEmpty()) {
            throw new IOException("it names nobody");
        }
        int before = last.map(this::size).orElse(0);
        if (list.addresses().size() == 1 && before > 1) {
            // cut off, most probably; alone a member would elect itself
            throw new IOException("it names one member, and named " + before + " before");
        }
        return text;
    }

    private int size(String text) {
        return MemberListText.ofFile(text, defaultPort, source.toString()).addresses().size();
    }

    private Optional<String> last() throws IOException {
        return Files.isRegularFile(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }

    @Override
    public String read() throws IOException {
        return source.read();
    }

    @Override
    public Duration pause() {
        return source.pause();
    }

    @Override
    public void close() {
        source.close();
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
