package dev.catamaran.tool.config;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.model.config.Part;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Exports what a server's API shows of its database: the configs, their betas, and the namespaces.
 */
public final class ConfigBackup {

    private ConfigBackup() {}

    public static void write(ConfigClient client, int parallel, ExportHeader header, Path file)
            throws IOException {
        Set<Part> parts = Set.of(Part.NAMESPACES, Part.CONFIGS);
        // the connection is the caller's, so the server is not closed here
        ConfigServer server = new ConfigServer(client, Optional.empty(), parallel);
        try (Snapshot items = Snapshot.create()) {
            server.read(parts, items, Progress.SILENT);
            ConfigExport.Header section =
                    ConfigExport.Header.of(items, parts, server.blindSpots(parts));
            var configs =
                    new ExportFile.Configuration(
                            false, out -> ConfigExport.write(section, items, out));
            ExportFile.write(RecordSet.EMPTY, header, Optional.of(configs), file);
        }
    }
}
