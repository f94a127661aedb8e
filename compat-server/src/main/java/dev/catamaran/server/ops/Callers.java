package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.server.transition.Caller;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Who calls. The name is proved by a login, or else what the caller says of itself. The address is
 * that of whoever connected, which may be a proxy.
 */
public final class Callers {

    /** Header in which an operator, or the proxy that has checked one, gives a name. */
    static final String HEADER = "X-Catamaran-Operator";

    private static final String NAME = "callerName";
    private static final String ADDRESS = "callerAddress";
    private static final String PROVED = "callerProved";
    private static final int LONGEST_NAME = 200;

    private Callers() {}

    /** Notes the name that the caller has proved. */
    public static void proved(HttpServletRequest request, String name) {
        request.setAttribute(PROVED, name);
    }

    public static Caller of(HttpServletRequest request) {
        if (request.getAttribute(PROVED) instanceof String proved) {
            return new Caller(name(proved), true, requireNonNull(request.getRemoteAddr()));
        }
        return new Caller(
                name(decoded(request.getHeader(HEADER))),
                false,
                requireNonNull(request.getRemoteAddr()));
    }

    /** The caller of whom another member tells; only members reach what asks this. */
    public static Caller told(HttpServletRequest request) {
        String address = request.getParameter(ADDRESS);
        return new Caller(
                name(request.getParameter(NAME)),
                "true".equals(request.getParameter(PROVED)),
                address == null ? "" : name(address));
    }

    /** How a member tells another one of a caller: a query without its question mark. */
    static String query(Caller caller) {
        return NAME
                + "="
                + encoded(caller.name())
                + "&"
                + ADDRESS
                + "="
                + encoded(caller.address())
                + (caller.proved() ? "&" + PROVED + "=true" : "");
    }

    /** The caller with the name from an order's text, where it has given no other. */
    public static Caller named(Caller caller, String by) {
        return caller.name().isEmpty()
                ? new Caller(name(by), caller.proved(), caller.address())
                : caller;
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Tomcat reads a header as Latin-1, while terminals send UTF-8, or GBK on Chinese Windows. */
    private static @Nullable String decoded(@Nullable String header) {
        return header == null
                ? null
                : SavedText.decode(header.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String name(@Nullable String given) {
        if (given == null) {
            return "";
        }
        String text = given.strip();
        return text.substring(0, Math.min(text.length(), LONGEST_NAME))
                .replaceAll("[\\p{Cc}\\p{Cs}]", "?");
    }
}
