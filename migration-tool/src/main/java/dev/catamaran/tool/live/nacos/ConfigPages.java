package dev.catamaran.tool.live.nacos;

import static dev.catamaran.tool.live.nacos.ConfigClient.text;

import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.UnreachableException;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.Release;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One pass through a server's search for configs. The server sorts nothing, so rows may repeat or
 * be skipped: the caller compares what it got with {@link #total}.
 *
 * <p>Before 3.x a page holds every content. It is parsed as a stream, and the page size follows the
 * size of the contents, because the server builds each page in its heap.
 */
public final class ConfigPages {

    private static final JsonMapper JSON =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();

    private static final int FIRST_PAGE_SIZE = 32;
    private static final int MAX_PAGE_SIZE = 1024;
    private static final int SAMPLED_PAGES = 8;

    /** A 3.x server reads the contents too, but does not show how large they are. */
    private static final int MAX_PAGE_SIZE_V3 = 256;

    private static final long PAGE_CHARS = 8 << 20;

    /**
     * A listed config.
     *
     * @param shadow whether it is a row under the empty namespace id at a 3.x server, which keeps
     *     such copies of its default namespace for older servers
     */
    public record Row(ConfigKey key, String md5, int length, boolean shadow) {}

    private record Page(long total, List<Row> rows) {}

    private final ConfigClient client;
    private final String search;
    private final String namespaceId;
    private int size = FIRST_PAGE_SIZE;
    private long offset;
    private long total = -1;
    private boolean steady = true;

    ConfigPages(ConfigClient client, String search, String namespaceId) {
        this.client = client;
        this.search = search;
        this.namespaceId = namespaceId;
    }

    public boolean hasNext() {
        return total < 0 || offset < total;
    }

    public List<Row> next() throws IOException {
        Page page = fetch(offset / size + 1, size);
        steady &= total < 0 || total == page.total();
        total = page.total();
        offset += size;
        long chars = page.rows().stream().mapToLong(Row::length).sum();
        int most = client.isV3() ? MAX_PAGE_SIZE_V3 : MAX_PAGE_SIZE;
        if (chars > PAGE_CHARS && size > 1) {
            size /= 2;
        } else if (chars < PAGE_CHARS / 4 && size < most && offset % (2L * size) == 0) {
            size *= 2;
        }
        return page.rows();
    }

    /** Instead of a pass: the first 256 rows, and as many from pages spread over the rest. */
    public List<Row> sample() throws IOException {
        Page first = fetch(1, FIRST_PAGE_SIZE);
        long last = (first.total() + FIRST_PAGE_SIZE - 1) / FIRST_PAGE_SIZE;
        long distance = Math.max(1, (last - 1) / SAMPLED_PAGES);
        List<Row> rows = new ArrayList<>(first.rows());
        for (long number = 2; number <= last; number += number < SAMPLED_PAGES ? 1 : distance) {
            rows.addAll(fetch(number, FIRST_PAGE_SIZE).rows());
        }
        return rows;
    }

    /** How many rows the server counted for the last page. */
    public long total() {
        return total;
    }

    /** Whether all pages so far gave the same count. */
    public boolean isSteady() {
        return steady;
    }

    private Page fetch(long number, int rows) throws IOException {
        try {
            return client.server().stream(call(number, rows), this::parse);
        } catch (RefusedException | UnreachableException e) {
            throw e;
        } catch (IOException e) {
            // a streamed call does not tell its status
            client.requireRoute(client.server().probe(call(1, 1)));
            throw e;
        }
    }

    private ServerCall call(long number, int rows) {
        return client.search(search, namespaceId).page(number, rows);
    }

    private Page parse(InputStream body) throws IOException {
        long count = -1;
        List<Row> rows = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(body)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_INT
                        && "totalCount".equals(parser.currentName())) {
                    count = parser.getLongValue();
                } else if (token == JsonToken.START_ARRAY
                        && "pageItems".equals(parser.currentName())) {
                    while (parser.nextToken() == JsonToken.START_OBJECT) {
                        rows.add(row(JSON.readTree(parser)));
                    }
                }
            }
        } catch (JacksonException e) {
            throw new IOException("a page of configs broke off or is no JSON", e);
        }
        if (count < 0) {
            throw new IOException("a page of configs has no totalCount");
        }
        return new Page(count, rows);
    }

    private Row row(JsonNode json) {
        String dataId = text(json, "dataId");
        if (!client.isV3()) {
            String content = text(json, "content");
            ConfigKey key = new ConfigKey(text(json, "tenant"), text(json, "group"), dataId);
            return new Row(key, Release.md5Of(content), content.length(), false);
        }
        String id = text(json, "namespaceId");
        ConfigKey key =
                new ConfigKey(
                        id.equals(ConfigKey.PUBLIC) ? "" : id, text(json, "groupName"), dataId);
        return new Row(key, text(json, "md5"), 0, id.isEmpty());
    }
}
