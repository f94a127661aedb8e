package dev.catamaran.tool.model.config;

/**
 * Who modified a config last, and when.
 *
 * @param author empty if the config is absent or nobody is named
 * @param atMs epoch milliseconds; 0 if unknown
 */
public record LastModified(String author, long atMs) {}
