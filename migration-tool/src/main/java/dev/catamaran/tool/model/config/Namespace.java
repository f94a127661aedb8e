package dev.catamaran.tool.model.config;

import java.util.List;
import java.util.Map;

/** A namespace that an operator has created; the default namespace is none. */
public record Namespace(String id, String name, String description) implements Item {

    public boolean hasOnlyItsId() {
        return name.equals(id) && description.isEmpty();
    }

    @Override
    public Kind kind() {
        return Kind.NAMESPACE;
    }

    @Override
    public List<String> identity() {
        return List.of(id);
    }

    @Override
    public Map<String, String> fields() {
        return Map.of("name", name, "description", description);
    }

    @Override
    public String label() {
        return "namespace " + id;
    }
}
