package dev.catamaran.tool.model.config;

/**
 * The last write of a config.
 *
 * @param author empty if the config is absent or nobody is named
 * @param atMs epoch milliseconds; 0 if unknown
 */
public record ConfigWrite(String author, long atMs) {}
