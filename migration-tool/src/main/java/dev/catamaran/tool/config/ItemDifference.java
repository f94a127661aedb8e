package dev.catamaran.tool.config;

import dev.catamaran.registry.reconcile.Difference.Kind;
import dev.catamaran.tool.model.config.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How an item differs between a left and a right side. Contents show as their MD5, and passwords
 * not at all.
 *
 * @param item the item's label
 * @param kind {@code ADDED} if only the right side has it, {@code REMOVED} if only the left
 * @param field empty unless the kind is {@code CHANGED}
 */
public record ItemDifference(String item, Kind kind, String field, String left, String right) {

    private static final int MAX_SHOWN = 200;

    static ItemDifference onlyLeft(Item item) {
        return new ItemDifference(item.label(), Kind.REMOVED, "", "", "");
    }

    static ItemDifference onlyRight(Item item) {
        return new ItemDifference(item.label(), Kind.ADDED, "", "", "");
    }

    /** The fields that both sides show and that differ. */
    static List<ItemDifference> between(Item left, Item right) {
        List<ItemDifference> differences = new ArrayList<>();
        Map<String, String> others = right.fields();
        new TreeMap<>(left.fields())
                .forEach(
                        (field, value) -> {
                            String other = others.get(field);
                            if (other != null && !other.equals(value)) {
                                differences.add(
                                        new ItemDifference(
                                                left.label(),
                                                Kind.CHANGED,
                                                field,
                                                shown(field, value),
                                                shown(field, other)));
                            }
                        });
        return differences;
    }

    private static String shown(String field, String value) {
        if (field.equals("password")) {
            return "***";
        }
        return value.codePointCount(0, value.length()) > MAX_SHOWN
                ? value.substring(0, value.offsetByCodePoints(0, MAX_SHOWN)) + "…"
                : value;
    }

    /** As a line of a diff. */
    public String line() {
        return switch (kind) {
            case ADDED -> "+ " + item;
            case REMOVED -> "- " + item;
            case CHANGED -> "~ %s %s: '%s' -> '%s'".formatted(item, field, left, right);
        };
    }
}
