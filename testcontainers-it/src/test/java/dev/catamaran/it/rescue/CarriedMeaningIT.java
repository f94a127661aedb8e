package dev.catamaran.it.rescue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.ClusterPlan;
import dev.catamaran.it.server.RealServers;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerKind;
import dev.catamaran.it.server.SuppliedNacos;
import dev.catamaran.it.server.SuppliedServer;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.ClusterKey;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.Detection;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.RegistryWriter;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.records.ExportFile;
import dev.catamaran.tool.records.ExportHeader;
import dev.catamaran.tool.records.RecordSet;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the tool's stand-ins assume about Nacos, held against servers of each generation. */
@InSuite(Suite.RESCUE_AFTER_DIRECT_JUMP)
@Tag("full")
class CarriedMeaningIT {

    private static final ServiceKey DB = new ServiceKey("public", "G", "db");
    private static final ServiceKey WEB = new ServiceKey("public", "G", "web");
    private static final InstanceKey TAKEN_OUT = new InstanceKey(DB, "127.0.0.9", 1, "DEFAULT");

    /** Shares its address with another instance, so only its namespace tells of it. */
    private static final InstanceKey UNLISTED =
            new InstanceKey(new ServiceKey("dev", "G", "stock"), "127.0.0.9", 1, "DEFAULT");

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"supplied 1.x", "supplied 2.x", "3.1.0", "2.5.0"})
    void kindHealthLimitsAndNamespacesHold(String release) throws Exception {
        try (ServerCluster one = ClusterPlan.of(kind(release), 1).standalone().prepare()) {
            one.start();
            one.awaitUp();
            String url = "http://" + one.node(0).address();
            try (LiveServer server =
                    new LiveServer(ServerAddress.parse(url).orElseThrow(), Credentials.NONE)) {
                check(server, url);
            }
        }
    }

    private void check(LiveServer server, String url) throws IOException {
        if (Detection.of(server).has(Trait.CHECKS_PARAMETERS)) {
            String tooLong = export("long", db("v".repeat(1_024)));
            expect(
                    3,
                    "the target takes 1,024",
                    "migrate",
                    "--from",
                    tooLong,
                    "--to",
                    url,
                    "--dry-run");
        }
        ServiceEntry web =
                ServiceEntry.of(ServiceRecord.of(WEB, 0.5f, Map.of()).withEphemeral(true));
        String file = export("source", db("page not found"), web);
        expect(0, "every record was read back", "migrate", "--from", file, "--to", url);
        ServerReply provider = server.call(ephemeralRegistration(Detection.of(server).isV3()));
        assertThat(provider.isOk()).as(provider.text()).isTrue();

        RegistryWriter writer = new RegistryWriter(server, Detection.of(server));
        writer.put(InstanceRecord.persistent(UNLISTED, 1, true, Map.of()));
        Path out = folder.resolve("live.jsonl");
        expect(0, "instances 2", "export", "--from-live", url, "--out", out.toString());
        RegistryTable read = ExportFile.read(out).records().table();
        assertThat(read.entry(UNLISTED.service())).isPresent();
        assertThat(read.entry(DB).orElseThrow().instanceAt("127.0.0.9", 1).orElseThrow().healthy())
                .isFalse();

        writer.remove(TAKEN_OUT);
        expect(3, "--keep-target", "migrate", "--from", file, "--to", url);
    }

    private static ServerCall ephemeralRegistration(boolean v3) {
        return ServerCall.of("POST", v3 ? "/v3/admin/ns/instance" : "/v1/ns/instance")
                .inQuery("groupName", WEB.group())
                .inQuery("serviceName", WEB.name())
                .inQuery("ip", "127.0.0.10")
                .inQuery("port", "80")
                .inQuery("ephemeral", "true");
    }

    private static ServiceEntry db(String label) {
        return ServiceEntry.of(ServiceRecord.of(DB, 0f, Map.of("owner", "team")))
                .withCluster(
                        new ClusterRecord(
                                new ClusterKey(DB, "DEFAULT"),
                                new HealthChecker.None(),
                                80,
                                true,
                                new TreeMap<>(),
                                LegacyExtras.NONE))
                .withInstance(
                        InstanceRecord.persistent(TAKEN_OUT, 2, true, Map.of("k", label))
                                .withHealthy(false));
    }

    private String export(String name, ServiceEntry... entries) throws IOException {
        Path file = folder.resolve(name + ".jsonl");
        RecordSet records = RecordSet.of(RegistryTable.of(List.of(entries)));
        ExportFile.write(records, ExportHeader.of(records, name, ""), file);
        return file.toString();
    }

    private void expect(int exit, String says, String... arguments) throws IOException {
        Tool.Ended ended = new Tool(folder).run(arguments);
        assertThat(ended.text()).contains(says);
        assertThat(ended.exit()).as(ended.text()).isEqualTo(exit);
    }

    private static ServerKind kind(String release) throws IOException {
        if (!release.startsWith("supplied")) {
            return RealServers.nacos(release).heap(320);
        }
        int major = release.contains("1") ? 1 : 2;
        List<SuppliedNacos> given = SuppliedNacos.given(major);
        assumeFalse(given.isEmpty(), "NOT RUN without -D" + SuppliedNacos.property(major));
        return new SuppliedServer(given.get(0), Map.of(), 512);
    }
}
