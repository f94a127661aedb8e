package dev.catamaran.server.naming;

import dev.catamaran.registry.records.ServiceEntry;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code selector} of a service list in Nacos 1.x, such as {@code INSTANCE.metadata.a = 'b'}.
 */
public final class ServiceSelector {
    /** Nacos ignores the second word, and clients say {@code label} as well as {@code metadata}. */
    private static final Pattern EXPRESSION =
            Pattern.compile("(INSTANCE|SERVICE)\\.\\w+\\.([^=]+)=(.+)");

    private ServiceSelector() {}

    /**
     * Which services a selector lets through.
     *
     * @throws BadRequest if it cannot be read
     */
    public static Predicate<ServiceEntry> parse(String json) {
        JsonFields selector = new JsonFields(Forms.object(json, "selector"), "selector.");
        String expression = selector.text("expression").replaceAll("\\s", "");
        if (!selector.text("type").equals("label") || expression.isEmpty()) {
            return service -> true;
        }
        Matcher parts = EXPRESSION.matcher(expression);
        if (!parts.matches()) {
            throw BadRequest.illegal(
                    ErrorCode.SELECTOR_ERROR,
                    "Param 'selector.expression' must be INSTANCE.metadata.NAME = 'VALUE' or"
                            + " SERVICE.metadata.NAME = 'VALUE'");
        }
        String name = parts.group(2);
        String value = parts.group(3).replace("'", "");
        return parts.group(1).equals("SERVICE")
                ? service -> value.equals(service.service().metadata().get(name))
                : service ->
                        service.instances().values().stream()
                                .anyMatch(instance -> value.equals(instance.metadata().get(name)));
    }
}
