package dev.catamaran.server.stack.jraft;

import dev.catamaran.server.stack.WriteResult;
import java.util.List;

/** Combines the results of the parts of a write; it is certain only if all are. Pure. */
final class CombinedResult {

    private CombinedResult() {}

    static WriteResult of(List<WriteResult> parts) {
        if (parts.stream().allMatch(part -> part instanceof WriteResult.Done)) {
            return new WriteResult.Done();
        }
        boolean nothingHappened =
                parts.stream()
                        .allMatch(
                                part ->
                                        part instanceof WriteResult.NotNow
                                                || part instanceof WriteResult.Rejected);
        return nothingHappened || parts.size() == 1
                ? parts.get(0)
                : new WriteResult.Unknown("only a part was committed: " + parts);
    }
}
