package dev.catamaran.tool.upgrade.container;

import dev.catamaran.tool.upgrade.Setup;
import dev.catamaran.tool.upgrade.SimulatedProcesses;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** A data folder in memory. */
public final class FakeVolume implements Setup.Data {

    private final Map<String, String> files;

    /** The files from before each release, as {@code set-aside} keeps them. */
    private final Map<String, Map<String, String>> kept = new TreeMap<>();

    public FakeVolume() {
        this(new TreeMap<>());
    }

    private FakeVolume(Map<String, String> files) {
        this.files = files;
    }

    /** The files that were set aside for a release, or else the present ones. */
    FakeVolume before(String release) {
        return kept.containsKey(release) ? new FakeVolume(kept.get(release)) : this;
    }

    @Override
    public String read(String file) {
        return files.getOrDefault(file, "");
    }

    @Override
    public void write(String file, String text) {
        files.put(file, text);
    }

    /** Stands for a tar archive of the files. */
    public String pack() {
        return JsonMapper.shared().writeValueAsString(files);
    }

    public void unpack(String archive) {
        JsonMapper.shared()
                .readTree(archive)
                .forEachEntry((file, text) -> write(file, text.asString()));
    }

    public void clear() {
        files.clear();
        kept.clear();
    }

    /** Leaves what was set aside. */
    public void clearFiles() {
        files.clear();
    }

    public void setAside(String release) {
        restore(kept.computeIfAbsent(release, absent -> new TreeMap<>(files)));
    }

    void putBack(String release) {
        Optional.ofNullable(kept.remove(release)).ifPresent(this::restore);
    }

    void returnDerby(String release) {
        if (kept.containsKey(release)) {
            kept.get(release).put(SimulatedProcesses.DERBY, read(SimulatedProcesses.DERBY));
        }
    }

    void returnRecords(String release) {
        if (kept.containsKey(release)) {
            String file = SimulatedProcesses.RECORDS;
            kept.get(release)
                    .compute(file, (key, old) -> SimulatedProcesses.returnRecords(read(file), old));
        }
    }

    String listKept() {
        return kept.keySet().stream()
                .map(release -> "before-" + release + "\n")
                .collect(Collectors.joining());
    }

    private void restore(Map<String, String> earlier) {
        files.clear();
        files.putAll(earlier);
    }
}
