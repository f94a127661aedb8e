package dev.catamaran.tool.config;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.model.config.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The value of {@code --include}.
 *
 * @param named the parts that were named one by one
 * @param all whether {@code all} was named. It takes users only where SQL reaches them
 */
public record Include(Set<Part> named, boolean all) {

    /** What the verbs take by default. */
    public static final Include NAMING = new Include(Set.of(Part.NAMING), false);

    private static final String ALL = "all";

    /** Says why it cannot serve a part. */
    public interface Limit {
        /** Why not, and what to do; empty if it can. */
        Optional<String> whyNot(Part part) throws IOException;
    }

    /**
     * The parts, other than naming, that a run covers.
     *
     * @param notes which parts it leaves out, and why
     */
    public record Available(Set<Part> parts, List<String> notes) {}

    public Include {
        named = Set.copyOf(named);
    }

    /**
     * Reads names that are separated by commas.
     *
     * @throws IllegalArgumentException if one is unknown
     */
    public static Include parse(String text) {
        Set<Part> named = EnumSet.noneOf(Part.class);
        boolean all = false;
        for (String word : text.split(",", -1)) {
            String name = word.strip();
            if (name.equalsIgnoreCase(ALL)) {
                all = true;
                continue;
            }
            named.add(
                    Stream.of(Part.values())
                            .filter(part -> part.name().equalsIgnoreCase(name))
                            .findFirst()
                            .orElseThrow(
                                    () ->
                                            new IllegalArgumentException(
                                                    "'"
                                                            + name
                                                            + "' is unknown. Name naming, configs,"
                                                            + " namespaces or users, separated by"
                                                            + " commas, or all")));
        }
        return new Include(named, all);
    }

    public boolean has(Part part) {
        return all || named.contains(part);
    }

    /** Whether it has any of configs, namespaces and users. */
    public boolean hasConfiguration() {
        return has(Part.CONFIGS) || has(Part.NAMESPACES) || has(Part.USERS);
    }

    /**
     * Asks each side of a run for each part.
     *
     * @throws RefusedException if one cannot serve a part that the run needs
     */
    public Available availableAt(List<? extends Limit> sides) throws IOException {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        List<String> notes = new ArrayList<>();
        for (Part part : EnumSet.complementOf(EnumSet.of(Part.NAMING))) {
            if (!has(part)) {
                continue;
            }
            Optional<String> why = whyNot(part, sides);
            if (why.isEmpty()) {
                parts.add(part);
            } else if (part == Part.USERS && !named.contains(part)) {
                notes.add("users, roles and permissions are left out: " + why.get());
            } else {
                throw new RefusedException(why.get());
            }
        }
        return new Available(Collections.unmodifiableSet(parts), List.copyOf(notes));
    }

    private static Optional<String> whyNot(Part part, List<? extends Limit> sides)
            throws IOException {
        for (Limit side : sides) {
            Optional<String> why = side.whyNot(part);
            if (why.isPresent()) {
                return why;
            }
        }
        return Optional.empty();
    }

    /** In the form that {@link #parse} reads. */
    @Override
    public String toString() {
        return Stream.concat(
                        all ? Stream.of(ALL) : Stream.empty(),
                        named.stream().sorted().map(Part::toString))
                .collect(joining(","));
    }
}
