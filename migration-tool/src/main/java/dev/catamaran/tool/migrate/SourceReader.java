package dev.catamaran.tool.migrate;

import dev.catamaran.tool.live.Progress;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.reading.LiveReading;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.util.List;

/** Reads any source, and never passes a part of it for the whole. */
public final class SourceReader {

    private SourceReader() {}

    /**
     * Everything persistent that the source holds. A live server that cannot show itself to be
     * complete is refused.
     *
     * @throws IOException if it cannot be read
     */
    public static Loaded read(Source source, Access access, Progress progress) throws IOException {
        Loaded loaded = readUnproven(source, access, progress);
        return loaded instanceof Loaded.Records found && !found.doubts().isEmpty()
                ? new Loaded.Refused(
                        String.join(".\n", found.doubts())
                                + ".\n"
                                + "To take what the server shows all the same: catamaran export"
                                + " --allow-incomplete")
                : loaded;
    }

    /**
     * Everything persistent that the source shows, with the doubts whether that is all.
     *
     * @throws IOException if it cannot be read
     */
    public static Loaded readUnproven(Source source, Access access, Progress progress)
            throws IOException {
        if (source instanceof Source.Homes homes) {
            return HomeLoading.load(homes.folders());
        }
        if (source instanceof Source.Export export) {
            if (!ExportFile.holdsNaming(export.file())) {
                return new Loaded.Refused(
                        export
                                + " holds no naming records. Name what it holds with --include, or"
                                + " export it again with --include all");
            }
            ExportFile file = ExportFile.read(export.file());
            return new Loaded.Records(
                    file.records(),
                    file.header().version(),
                    false,
                    file.header().missing(),
                    List.of());
        }
        if (source instanceof Source.Live live) {
            return live(live, access, progress);
        }
        throw new AssertionError("no rule for " + source);
    }

    private static Loaded live(Source.Live live, Access access, Progress progress)
            throws IOException {
        try (LiveServer server = new LiveServer(live.address(), access.credentials());
                LiveRegistry registry =
                        LiveRegistry.connect(server, access.namespaces(), access.parallel())) {
            LiveReading reading = registry.readAsSource(progress);
            return new Loaded.Records(
                    RecordSet.of(reading.table()),
                    registry.kind().version(),
                    registry.kind().hidesEmptyClusters(),
                    reading.missing(),
                    reading.doubts());
        } catch (RefusedException e) {
            return new Loaded.Refused(e.getMessage());
        }
    }
}
