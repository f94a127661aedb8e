package dev.catamaran.server.member.lookup;

import dev.catamaran.server.member.ListSource;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a member list setting that names a location: an address server or a DNS name. */
public final class ListLocation {

    private static final String HTTP = "http://";
    private static final String DNS = "dns:";

    /** {@code dns:NAME} or, with a server of its own, {@code dns://SERVER/NAME}. */
    private static final Pattern DNS_NAME =
            Pattern.compile("dns:(?://([0-9A-Za-z.:-]+)/)?([0-9A-Za-z._-]{1,253})");

    private ListLocation() {}

    /** Whether the text names a place. */
    public static boolean isPlace(String text) {
        return text.startsWith(HTTP) || text.startsWith(DNS);
    }

    /**
     * The list at a place.
     *
     * @param place what {@link #isPlace} is true for
     * @param self address of this member; others that are named without a port have the same
     * @param count number of members that there are at the least, if it was told
     * @return empty if the text is no place after all, or DNS is named without a count
     */
    public static Optional<ListSource> of(String place, String self, OptionalInt count) {
        if (place.startsWith(HTTP)) {
            return url(place).map(AddressServerList::new);
        }
        Matcher name = DNS_NAME.matcher(place);
        if (!name.matches() || count.isEmpty()) {
            return Optional.empty();
        }
        String server = name.group(1) == null ? "" : name.group(1);
        return Optional.of(new DnsList(server, name.group(2), self, count.getAsInt()));
    }

    private static Optional<URI> url(String text) {
        try {
            URI url = new URI(text);
            return Optional.of(url).filter(given -> given.getHost() != null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }
}
