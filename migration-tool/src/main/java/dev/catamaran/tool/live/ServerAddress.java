package dev.catamaran.tool.live;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.tool.live.nacos.LiveServer;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a server is reached.
 *
 * @param root scheme, host and port, without a path
 * @param context path before {@code /v1/…}, usually {@code /nacos}; empty if there is none
 */
public record ServerAddress(String root, String context) {

    private static final int DEFAULT_PORT = 8848;
    private static final int DEFAULT_TLS_PORT = 443;
    public static final String DEFAULT_CONTEXT = "/nacos";

    /** {@link URI} finds no host in names with an underscore, which Compose gives to containers. */
    private static final Pattern AUTHORITY =
            Pattern.compile("(\\[[^\\]]+\\]|[\\w.-]+)(?::(\\d{1,5}))?");

    public ServerAddress {
        requireNonNull(root, "root is null");
        requireNonNull(context, "context is null");
    }

    /**
     * An address as operators write it: {@code http://host}, {@code https://[::1]:port/context}.
     * The port is 8848 (443 with https) and the context {@code /nacos} unless said; {@link
     * LiveServer} finds a server that has the root context instead.
     *
     * @return empty if it is none, or holds a user or a query
     */
    public static Optional<ServerAddress> parse(String text) {
        if (!looksLike(text)) {
            return Optional.empty();
        }
        URI uri;
        try {
            uri = URI.create(text.strip());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        Matcher authority = AUTHORITY.matcher(requireNonNullElse(uri.getRawAuthority(), ""));
        if (!authority.matches() || uri.getQuery() != null) {
            return Optional.empty();
        }
        String scheme = uri.getScheme().toLowerCase(Locale.ROOT);
        int usual = scheme.equals("https") ? DEFAULT_TLS_PORT : DEFAULT_PORT;
        int port = authority.group(2) == null ? usual : Integer.parseInt(authority.group(2));
        if (port < 1 || port > 65_535) {
            return Optional.empty();
        }
        // the address of the console, copied from a browser, ends in index.html
        String path = requireNonNullElse(uri.getRawPath(), "").replaceAll("/+(index\\.html)?$", "");
        return Optional.of(
                new ServerAddress(
                        scheme + "://" + authority.group(1) + ":" + port,
                        path.isEmpty() ? DEFAULT_CONTEXT : path));
    }

    /** Whether the text means a server rather than a file. */
    public static boolean looksLike(String text) {
        return text.regionMatches(true, 0, "http://", 0, 7)
                || text.regionMatches(true, 0, "https://", 0, 8);
    }

    @Override
    public String toString() {
        return root + context;
    }
}
