package dev.catamaran.tool.live;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads a paged list that may change meanwhile. An entry that goes shifts another onto a page that
 * has been read already, so a list of several pages is read until a pass finds nothing new.
 */
final class Pages {

    private static final int MAX_PASSES = 5;

    /** One page, and the length that the server gave for the whole list. */
    record Page(JsonNode items, int count) {

        static final Page NONE = new Page(MissingNode.getInstance(), 0);

        /** The page in these fields of an answer; an answer without them is no empty list. */
        static Page of(ServerReply reply, JsonNode json, String items, String count)
                throws IOException {
            if (!json.path(items).isArray() || !json.path(count).isNumber()) {
                throw reply.unexpected();
            }
            return new Page(json.path(items), json.path(count).asInt());
        }
    }

    /** Fetches a page; the first has number 1. */
    interface Fetch {
        Page page(int number) throws IOException;
    }

    private Pages() {}

    /**
     * Every entry that was in the list throughout, and perhaps some that came or went.
     *
     * @param what the list, for messages
     * @throws RefusedException if the pages never add up
     */
    static Collection<JsonNode> all(String what, Fetch fetch, Function<JsonNode, Object> identity)
            throws IOException {
        Map<Object, JsonNode> found = new LinkedHashMap<>();
        for (int pass = 1; pass <= MAX_PASSES; pass++) {
            int known = found.size();
            Page page = fetch.page(1);
            page.items().forEach(item -> found.put(identity.apply(item), item));
            // only the first page's count is used: 1.x gives 0 with a page past the end
            int count = page.count();
            int listed = page.items().size();
            if (listed >= count) {
                return found.values();
            }
            for (int number = 2; listed < count && !page.items().isEmpty(); number++) {
                page = fetch.page(number);
                page.items().forEach(item -> found.put(identity.apply(item), item));
                listed += page.items().size();
                count = Math.max(count, page.count());
            }
            if (found.size() == known && found.size() >= count) {
                return found.values();
            }
        }
        throw new RefusedException(
                "the pages of %s did not add up to their count in %d readings. Try again when fewer of them come and go, or stop the server and name its home"
                        .formatted(what, MAX_PASSES));
    }
}
