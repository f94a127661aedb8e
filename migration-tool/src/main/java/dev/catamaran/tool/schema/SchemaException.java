package dev.catamaran.tool.schema;

import static java.util.stream.Collectors.joining;

import dev.catamaran.tool.model.Finding;
import java.io.IOException;
import java.util.List;

/** Why work on a config database cannot go on: cause, place and remedy. Holds no secret. */
public final class SchemaException extends IOException {

    private static final long serialVersionUID = 1L;

    private final transient List<Finding> findings;

    /**
     * One cause.
     *
     * @param code stable name of the cause, for scripts
     */
    public SchemaException(String code, String what, String where, String remedy) {
        this(List.of(Finding.refuses(code, what, where, remedy)));
    }

    /** Several causes. */
    public SchemaException(List<Finding> findings) {
        super(
                findings.stream()
                        .map(one -> "%s: %s. %s".formatted(one.where(), one.what(), one.todo()))
                        .collect(joining("\n")));
        this.findings = List.copyOf(findings);
    }

    public List<Finding> findings() {
        return findings;
    }
}
