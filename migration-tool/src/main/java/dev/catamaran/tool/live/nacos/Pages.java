package dev.catamaran.tool.live.nacos;

import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads a paged list that may change meanwhile. An entry that goes shifts another onto a page that
 * has been read already, so a list of several pages is read until a pass finds nothing new.
 */
final class Pages {

    private static final int MAX_PASSES = 5;

    /** One page, and the length that the server gave for the whole list. */
    record Page<T>(List<T> items, int count) {}

    /** Fetches a page; the first has number 1. */
    interface Fetch<T> {
        Page<T> page(int number) throws IOException;
    }

    private Pages() {}

    /**
     * Every entry that was in the list throughout, and perhaps some that came or went.
     *
     * @param what the list, for messages
     * @throws RefusedException if the pages never add up
     */
    static <T> Set<T> all(String what, Fetch<T> fetch) throws IOException {
        Set<T> found = new LinkedHashSet<>();
        for (int pass = 1; pass <= MAX_PASSES; pass++) {
            int known = found.size();
            Page<T> page = fetch.page(1);
            found.addAll(page.items());
            // only the first page's count is used: 1.x gives 0 with a page past the end
            int count = page.count();
            int listed = page.items().size();
            if (listed >= count) {
                return found;
            }
            for (int number = 2; listed < count && !page.items().isEmpty(); number++) {
                page = fetch.page(number);
                found.addAll(page.items());
                listed += page.items().size();
                count = Math.max(count, page.count());
            }
            if (found.size() == known && found.size() >= count) {
                return found;
            }
        }
        throw new RefusedException(
                "the pages of %s did not add up to their count in %d readings. Try again when fewer of them come and go, or stop the server and name its home"
                        .formatted(what, MAX_PASSES));
    }
}
