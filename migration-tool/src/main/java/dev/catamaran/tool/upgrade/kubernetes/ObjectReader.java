package dev.catamaran.tool.upgrade.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the objects of one namespace. */
interface ObjectReader {

    /** An object; the list of all if the name is empty. */
    Optional<JsonNode> find(Kind kind, String name) throws IOException, InterruptedException;

    default JsonNode get(Kind kind, String name) throws IOException, InterruptedException {
        return find(kind, name)
                .orElseThrow(
                        () -> new IOException("there is no %s %s".formatted(kind.title, name)));
    }

    default List<JsonNode> list(Kind kind) throws IOException, InterruptedException {
        return Json.list(get(kind, ""), "/items");
    }
}
