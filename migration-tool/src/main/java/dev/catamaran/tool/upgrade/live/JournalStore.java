package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.tool.home.DurableFiles;
import dev.catamaran.tool.job.Claim;
import dev.catamaran.tool.job.Job;
import dev.catamaran.tool.job.Step;
import dev.catamaran.tool.model.Refusal;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.upgrade.home.PackedGroups;
import dev.catamaran.tool.upgrade.job.EarlierJournal;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobProgress.StepResult;
import dev.catamaran.tool.upgrade.job.JobStore;
import dev.catamaran.tool.upgrade.job.Saved;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.watch.Event;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a job's progress in the journal, and what is too large for it in the job's folder. The
 * folder has a copy of the progress too: the embedded journal does not force its writes to disk,
 * and closes at Ctrl-C before the driver has recorded its stop.
 *
 * @param processIsEnding whether the JVM has begun to shut down
 */
record JournalStore(
        Claim claim,
        Path folder,
        String version,
        AtomicLong revision,
        BooleanSupplier processIsEnding)
        implements JobStore {

    private static final JsonMapper JSON = JsonMapper.shared();

    private static final String PROGRESS = "progress.json";
    private static final String EXPORT = "before.jsonl";
    private static final String TIMELINE = "timeline.jsonl";

    /** Counts the saves of a job, which tells the newer of two copies. */
    private static final String REVISION = "revision";

    /** The progress of a job; empty if its driver was killed before it saved any. */
    static Optional<JobProgress> progress(Job job, Path folder, int servers) throws IOException {
        try {
            return newest(job, folder).map(json -> EarlierJournal.read(json, servers));
        } catch (JacksonException e) {
            throw new IOException(
                    "job "
                            + job.id()
                            + " was written by another version. Resume the job with that version",
                    e);
        }
    }

    private static Optional<JsonNode> newest(Job job, Path folder) throws IOException {
        Path file = folder.resolve(PROGRESS);
        return Stream.of(job.plan(), Files.exists(file) ? Files.readString(file) : "")
                .filter(text -> !text.isEmpty())
                .map(JSON::readTree)
                .max(Comparator.comparingLong(json -> json.path(REVISION).asLong(0)));
    }

    /** The store of a job that has just been claimed. */
    static JournalStore of(Job job, Claim claim, Path folder, String version) throws IOException {
        long revision = newest(job, folder).map(json -> json.path(REVISION).asLong(0)).orElse(0L);
        return new JournalStore(
                claim, folder, version, new AtomicLong(revision), JournalStore::isShuttingDown);
    }

    /** The JVM tells this only by refusing changes to its shutdown hooks. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    @Override
    public String id() {
        return claim.jobId();
    }

    @Override
    public void save(JobProgress progress) throws IOException {
        List<Step> steps = new ArrayList<>();
        for (StepResult done : progress.done()) {
            String subject = (done.step() + " " + done.node()).strip();
            int index = steps.size();
            steps.add(
                    new Step(index, subject, Step.State.DONE, "", done.summary(), done.endedMs()));
        }
        for (var step : progress.remaining()) {
            steps.add(Step.pending(steps.size(), step.name(), "", step.title()));
        }
        ObjectNode json = JSON.valueToTree(progress);
        json.put(REVISION, revision.incrementAndGet());
        // the journal first, since it refuses a driver that has lost the job
        try {
            claim.plan(json.toString(), new Job.Digests("", "", ""), steps);
        } catch (IOException e) {
            if (!processIsEnding.getAsBoolean()) {
                throw e;
            }
        }
        write(PROGRESS, json);
    }

    /** The exception for a full disk names no file. */
    private void write(String name, Object value) throws IOException {
        try {
            DurableFiles.replace(folder.resolve(name), JSON.writeValueAsBytes(value));
        } catch (IOException e) {
            throw new IOException(
                    "%s cannot be written: %s".formatted(folder.resolve(name), e.getMessage()), e);
        }
    }

    @Override
    public <T> void save(Saved<T> what, T value) throws IOException {
        write(what.file(), value);
    }

    @Override
    public <T> Optional<T> read(Saved<T> what) throws IOException {
        Path file = folder.resolve(what.file());
        try {
            return Optional.of(JSON.readValue(Files.readAllBytes(file), what.type()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (JacksonException e) {
            throw new IOException(file + " is damaged. Run the command again with --take-over", e);
        }
    }

    @Override
    public void append(Event event) throws IOException {
        // the line break comes first, so that a line that a kill tore off spoils no other
        try (OutputStream out = new FileOutputStream(folder.resolve(TIMELINE).toFile(), true)) {
            out.write(("\n" + JSON.writeValueAsString(event)).getBytes(StandardCharsets.UTF_8));
        }
    }

    @Override
    public void log(String line) {
        try (OutputStream out = new FileOutputStream(folder.resolve("driver.log").toFile(), true)) {
            out.write((Instant.now() + " " + line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException unwritable) {
            // the next save of the progress reports that
        }
    }

    /** The timeline of all runs of the job. */
    List<Event> timeline() throws IOException {
        Path file = folder.resolve(TIMELINE);
        List<Event> events = new ArrayList<>();
        byte[] text = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        for (String line : new String(text, StandardCharsets.UTF_8).lines().toList()) {
            try {
                events.add(JSON.readValue(line, Event.class));
            } catch (JacksonException emptyOrTorn) {
                // see append
            }
        }
        return events;
    }

    @Override
    public void saveExport(RegistryTable records, String source) throws IOException {
        RecordSet set = RecordSet.of(records);
        ExportFile.write(set, ExportHeader.of(set, source, version), folder.resolve(EXPORT));
    }

    @Override
    public Optional<RegistryTable> export() throws IOException {
        return records(folder.resolve(EXPORT));
    }

    private static Optional<RegistryTable> records(Path file) throws IOException {
        return Files.notExists(file)
                ? Optional.empty()
                : Optional.of(ExportFile.read(file).records().effective());
    }

    @Override
    public void saveCarried(RegistryTable records, String source) throws IOException {
        RecordSet set = RecordSet.of(records);
        ExportFile.write(
                set, ExportHeader.of(set, source, version), CommandProcess.carriedFile(folder));
    }

    @Override
    public Set<String> mergePacked(List<String> addresses, boolean withConfigs) throws IOException {
        List<Path> archives =
                addresses.stream().map(node -> CommandProcess.packedFile(folder, node)).toList();
        try {
            return PackedGroups.merge(archives, withConfigs, CommandProcess.mergedFile(folder));
        } catch (Refusal damaged) {
            throw new IOException(damaged.getMessage(), damaged);
        }
    }

    @Override
    public RegistryTable mergedRecords() throws IOException {
        try {
            return PackedGroups.records(CommandProcess.mergedFile(folder)).table();
        } catch (Refusal damaged) {
            throw new IOException(damaged.getMessage(), damaged);
        }
    }

    @Override
    public Optional<RegistryTable> carried() throws IOException {
        return records(CommandProcess.carriedFile(folder));
    }

    @Override
    public void saveConfigs(ContentClient client, String source) throws IOException {
        client.export(
                source,
                ExportHeader.of(RecordSet.EMPTY, source, version),
                folder.resolve("configs.jsonl"));
    }
}
