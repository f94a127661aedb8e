package dev.catamaran.tool.config;

import dev.catamaran.tool.model.config.Item;

/**
 * An item that is to be written to a target.
 *
 * @param replaces whether the target has another version of it
 */
record Change(Item item, boolean replaces) {}
