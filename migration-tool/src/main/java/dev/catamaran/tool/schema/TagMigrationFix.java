package dev.catamaran.tool.schema;

import java.util.Optional;

/**
 * Keeps Nacos 2.5 from hanging at its start. It then copies each tagged config whose row is newer
 * than its gray row, and writes NULL as the data key. If the column refuses that, the error handler
 * deadlocks. MySQL rounds the tag's time to whole seconds, so any publish with a tag can leave such
 * a row.
 *
 * <p>The change is no part of a {@link SchemaPlan}, so that it needs no right where nothing else
 * changes.
 */
final class TagMigrationFix {
    private static final String TABLE = "config_info_gray";
    private static final String COLUMN = "encrypted_data_key";

    private TagMigrationFix() {}

    /** The change that this schema needs, if any. */
    static Optional<Change> changeFor(Schema schema) {
        Schema.Table table = schema.tables().get(TABLE);
        if (table == null || !schema.tables().containsKey("config_info_tag")) {
            return Optional.empty();
        }
        Schema.Column column = table.columns().get(COLUMN);
        if (column == null || column.nullable() || column.collation().isEmpty()) {
            return Optional.empty();
        }
        String ddl =
                "ALTER TABLE %s MODIFY COLUMN %s %s COLLATE %s NULL DEFAULT %s COMMENT %s;"
                        .formatted(
                                TABLE,
                                COLUMN,
                                column.type(),
                                column.collation(),
                                column.defaultValue().orElse("NULL"),
                                SchemaReader.literal(column.comment()));
        return Optional.of(
                new Change(
                        "relax " + TABLE + "." + COLUMN,
                        TABLE,
                        ddl,
                        Change.Lock.BRIEF,
                        table.rows()));
    }
}
