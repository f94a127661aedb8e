/**
 * The platform {@code compose}. It saves the project as {@code docker compose config} resolves it,
 * and replaces a server by {@code docker compose up} on a changed copy. The operator's files are
 * only read.
 */
@NullMarked
package dev.catamaran.tool.upgrade.compose;

import org.jspecify.annotations.NullMarked;
