package dev.catamaran.server.member.lookup;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberListText;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The list of a member that has an address server, and may go by its {@code cluster.conf} instead,
 * say while that server is replaced (spec: jraft-groups 6.1). As on real servers a switch lasts
 * until the next start; unlike there it never changes who is a member.
 */
public final class Lookups implements ListSource {

    /** Type of the lookup by address server. */
    private static final String ADDRESS_SERVER = "address-server";

    private static final Logger LOG = LoggerFactory.getLogger(Lookups.class);

    private final ListSource server;
    private final ListFile file;
    private volatile ListSource chosen;

    /** Begins with the address server. */
    public Lookups(ListSource server, ListFile file) {
        this.server = requireNonNull(server, "server is null");
        this.file = requireNonNull(file, "file is null");
        this.chosen = server;
    }

    @Override
    public void switchTo(String type, List<String> members) throws IOException {
        ListSource next =
                switch (type) {
                    case ListFile.TYPE -> file;
                    case ADDRESS_SERVER -> server;
                    default ->
                            throw new IOException("the type of a lookup is file or address-server");
                };
        MemberListText there;
        try {
            there = MemberListText.ofFile(next.read(), file.defaultPort(), next.toString());
        } catch (IOException e) {
            throw new IOException(next + " cannot be read; let it name " + members + " first", e);
        }
        if (!there.problems().isEmpty()
                || !Set.copyOf(there.addresses()).equals(Set.copyOf(members))) {
            throw new IOException(
                    next + " has another list; let it name just " + members + " first");
        }
        chosen = next;
        LOG.info("member-list source={} switched to", next);
    }

    @Override
    public String first() throws IOException {
        return chosen.first();
    }

    @Override
    public String read() throws IOException {
        return chosen.read();
    }

    @Override
    public Duration pause() {
        return server.pause();
    }

    @Override
    public void close() {
        server.close();
    }

    @Override
    public String toString() {
        return chosen.toString();
    }
}
