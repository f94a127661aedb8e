package dev.catamaran.tool.live.reading;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.records.RecordReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads a Catamaran member by its own list of records, of the stack it answers from. */
final class MemberReader implements RegistryReader {

    /** What a member shows in place of a secret. */
    private static final String MASK = "***";

    private final LiveServer server;
    private final RegistryReader catalog;
    private final Gaps gaps;

    /** Read whole when the services are listed; a reader is used for one reading. */
    private volatile RegistryTable all = RegistryTable.EMPTY;

    MemberReader(LiveServer server, RegistryReader catalog, Gaps gaps) {
        this.server = server;
        this.catalog = catalog;
        this.gaps = gaps;
    }

    @Override
    public Collection<ServiceKey> services() throws IOException {
        all = records();
        return all.entries().keySet();
    }

    @Override
    public Optional<ServiceEntry> read(ServiceKey key) throws IOException {
        Optional<ServiceEntry> entry = all.entry(key);
        if (entry.isEmpty()) {
            return entry;
        }
        boolean masked =
                entry.get().clusters().values().stream()
                        .anyMatch(
                                cluster ->
                                        cluster.checker() instanceof HealthChecker.Mysql mysql
                                                && mysql.pwd().equals(MASK));
        if (masked) {
            return catalog.read(key);
        }
        return entry.get().instances().isEmpty()
                ? Optional.of(Entries.asShown(entry.get(), catalog.read(key)))
                : entry;
    }

    private RegistryTable records() throws IOException {
        JsonNode status = server.call(ServerCall.atRoot("/catamaran/v1/status")).json();
        String reading = status.path("reading").asString("");
        if (reading.isEmpty()) {
            throw new IOException(
                    server.address() + " does not say which stack it reads from; try again");
        }
        for (JsonNode problem : status.path("recordProblems").path("records")) {
            if (problem.path("rule").asString("").equals("record-unreadable")) {
                gaps.missing(
                        problem.path("record").asString(""),
                        "%s (%s)"
                                .formatted(
                                        problem.path("what").asString(""),
                                        problem.path("advice").asString("")));
            }
        }
        return server.stream(
                ServerCall.atRoot("/catamaran/v1/records").with("stack", reading),
                MemberReader::table);
    }

    private static RegistryTable table(InputStream body) throws IOException {
        RecordReader records = new RecordReader();
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            records.add(line);
        }
        return records.records().table();
    }
}
