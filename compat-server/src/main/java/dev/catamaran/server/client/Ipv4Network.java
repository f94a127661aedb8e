package dev.catamaran.server.client;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of IPv4 addresses, as in {@code 10.0.0.0/8}.
 *
 * @param address any address in it
 * @param prefix the number of leading bits that all its addresses share
 */
public record Ipv4Network(int address, int prefix) {
    private static final Pattern FORM =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:/(\\d{1,2}))?");

    /** Reads a range or a single address; never asks a name server. */
    public static Optional<Ipv4Network> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int address = 0;
        for (int i = 1; i <= 4; i++) {
            int octet = Integer.parseInt(parts.group(i));
            if (octet > 255) {
                return Optional.empty();
            }
            address = (address << 8) | octet;
        }
        int prefix = parts.group(5) == null ? 32 : Integer.parseInt(parts.group(5));
        return prefix > 32 ? Optional.empty() : Optional.of(new Ipv4Network(address, prefix));
    }

    boolean contains(String ip) {
        return !ip.contains("/")
                && parse(ip)
                        .filter(
                                one ->
                                        Integer.toUnsignedLong(one.address ^ address)
                                                        >>> (32 - prefix)
                                                == 0)
                        .isPresent();
    }
}
