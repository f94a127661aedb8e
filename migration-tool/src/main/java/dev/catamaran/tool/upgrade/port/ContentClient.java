package dev.catamaran.tool.upgrade.port;

import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.schema.AiMigration;
import dev.catamaran.tool.upgrade.plan.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads what the servers hold in their config database. Only the repair writes to it. */
public interface ContentClient {
    /**
     * Reads everything but the driver's canaries.
     *
     * @param askForBeta which configs to ask for their beta, which takes one call each
     */
    Content read(String address, Predicate<ConfigKey> askForBeta) throws IOException;

    /** Whether a server of 3.3 has ended that migration. */
    boolean hasEnded(String address, AiMigration migration) throws IOException;

    /** A config with the MD5 of its stored content. */
    record StoredConfig(ConfigKey key, String md5) {}

    /** The oldest configs, and others at even distances; all of them if they are few. */
    List<StoredConfig> sample(String address) throws IOException;

    /**
     * Reads configs as a client does, and returns those that the server's database has but the
     * server does not serve with that content.
     */
    List<StoredConfig> unserved(String address, List<StoredConfig> configs) throws IOException;

    /** The history ID of the last config canary that this process has written; 0 if it has none. */
    long historyId(String address) throws IOException;

    /** The MD5 of a config's stored content. */
    Optional<String> md5(String address, ConfigKey config) throws IOException;

    /** The newest entries of a config's history. */
    List<ConfigClient.HistoryEntry> history(String address, ConfigKey config) throws IOException;

    /**
     * Whether a server of 3.x holds a config of its default namespace otherwise than in the row
     * that earlier releases use.
     */
    boolean hasStaleCopy(String address, ConfigKey config) throws IOException;

    /**
     * Copies what Nacos 3.x has written to its default namespace into the rows that earlier
     * releases read.
     *
     * @param lastSeen the job's last reading
     * @return the configs that could not be copied, each with the reason
     */
    List<String> repairDefaultNamespace(String address, Optional<Content> lastSeen)
            throws IOException;

    /** Writes the configs and namespaces to a file that {@code catamaran migrate} reads. */
    void export(String address, ExportHeader header, Path file) throws IOException;
}
