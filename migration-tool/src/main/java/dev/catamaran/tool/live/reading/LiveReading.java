package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.digest.RegistryTable;
import java.util.List;

/**
 * What a live server gave, and what keeps that from being complete.
 *
 * @param missing records that the server has and that could not be read, each with what to do
 * @param doubts reasons why the server may have records that it does not show, each with what to do
 */
public record LiveReading(RegistryTable table, List<String> missing, List<String> doubts) {

    public LiveReading {
        missing = List.copyOf(missing);
        doubts = List.copyOf(doubts);
    }
}
