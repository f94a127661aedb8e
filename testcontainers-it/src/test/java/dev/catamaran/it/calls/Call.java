package dev.catamaran.it.calls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operation with some of its variations. */
public record Call(Operation operation, List<String> variations) {

    /** The parameters to send. A variation overrides the plain form, and {@code -} removes. */
    public Map<String, String> parameters() {
        Map<String, String> parameters = new LinkedHashMap<>();
        Stream.concat(Stream.of(operation.query()), variations.stream())
                .flatMap(query -> Stream.of(query.split("&", -1)))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> parameters.put(pair[0], URLDecoder.decode(pair[1], UTF_8)));
        parameters.values().removeIf("-"::equals);
        return parameters;
    }

    Call without(String variation) {
        return new Call(
                operation, variations.stream().filter(one -> !one.equals(variation)).toList());
    }

    /** Whether this call is the other one, perhaps with more variations. */
    boolean includes(Call other) {
        return operation.name().equals(other.operation.name())
                && variations.containsAll(other.variations);
    }

    @Override
    public String toString() {
        return Stream.concat(Stream.of(operation.name()), variations.stream())
                .collect(Collectors.joining(" "));
    }
}
