package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.companion.SettingEffects;
import dev.catamaran.tool.live.nacos.ConfigClient;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.port.Canary;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Probes how one server treats its clients. It leaves only a config canary behind. */
record FingerprintReader(
        LiveServer anonymous, LiveServer server, ServerKind kind, NodeReader node) {

    static final ServiceKey SERVICE = ServiceKey.of("", Canary.GROUP, "fingerprint");

    /** The switches that decide what clients see, and that every version shows. */
    private static final List<String> SWITCHES =
            List.of(
                    "healthCheckEnabled",
                    "pushEnabled",
                    "distroEnabled",
                    "clientBeatInterval",
                    "defaultCacheMillis");

    /** More than the 1,024 that Nacos takes by default from 2.3 on. */
    private static final int METADATA_CHARS = 2_000;

    /** Nacos refreshes its cache of a config just after it has answered the publish. */
    private static final int READS = 60;

    private static final long READ_INTERVAL_MS = 50;

    Fingerprint read(boolean withConfigs) throws IOException, InterruptedException {
        Map<String, String> probes = new TreeMap<>();
        Map<String, String> switches = new ServerApi(server::once, kind).switches();
        // Nacos 2.1 without its 1.x store shows the defaults, whatever the switches are;
        // a member gives the same version, but shows them
        if (!node.isMember() && new ServerApi(server::once, kind).hidesSwitches()) {
            switches.clear();
        }
        switches.keySet().retainAll(SWITCHES);
        switches.forEach((name, value) -> probes.put(Fingerprint.SWITCH + name, value));
        if (!node.isMember()) {
            probes.putAll(SettingEffects.read(server, kind));
        }
        probes.put("metrics-route", outcome(new ServerApi(anonymous::probe).prometheus()));
        Instances calls = new Instances(server::once, kind);
        InstanceRecord plain = instance(Map.of());
        InstanceRecord large = instance(Map.of("k", "v".repeat(METADATA_CHARS)));
        probes.put(Fingerprint.ANONYMOUS + "list", access(calls.listing(plain.service())));
        probes.put(
                Fingerprint.ANONYMOUS + "registration",
                access(
                        new InstanceWriter(node, at -> at.anonymous()::probe)
                                .send(Instances::registration, plain)));
        InstanceWriter writer = InstanceWriter.asAdmin(node);
        probes.put("long-metadata", outcome(writer.send(Instances::registration, large)));
        writer.send(Instances::removal, plain);
        if (withConfigs) {
            probes.put(
                    Fingerprint.ANONYMOUS + "config-read", access(config("fingerprint").reading()));
            probes.put(Fingerprint.ANONYMOUS + "config-write", access(config("absent").removal()));
            // the gate's own canary, because a row that Nacos 1.x wrote shows a time zone's effect
            String canary = new Canary(Canary.Kind.CONFIG, 1, false).name();
            probes.put(Fingerprint.NEW_CONFIG_VALUE, publishAndRead(canary));
            probes.put("chinese-data-id", publishAndRead("指纹"));
            server.once(config("指纹").removal());
            boolean decrypts = new ConfigClient(server, kind).decryptsConfigs();
            String decryption = decrypts ? Fingerprint.WORKS : "no cipher- config is decrypted";
            probes.put("config-decryption", decryption);
        }
        return new Fingerprint(probes);
    }

    private String access(ServerCall call) throws IOException {
        return access(anonymous.probe(call));
    }

    private static String access(ServerReply reply) throws IOException {
        if (reply.status() == 503) {
            throw reply.unexpected();
        }
        // with LDAP, Nacos 2.0 turns a caller without a login away with 500; 404 answers for what
        // is absent
        return reply.isForbidden() || reply.status() == 500 ? "refused" : "allowed";
    }

    private static String outcome(ServerReply reply) {
        return reply.isOk()
                ? Fingerprint.WORKS
                : "answered " + reply.status() + ": " + reply.shown();
    }

    private String publishAndRead(String dataId) throws IOException, InterruptedException {
        String value = UUID.randomUUID().toString();
        ServerReply reply = server.once(config(dataId).publication(value));
        if (!reply.isOk()) {
            return outcome(reply);
        }
        for (int i = 0; i < READS; i++) {
            reply = server.once(config(dataId).reading());
            if (reply.isOk() && config(dataId).content(reply).orElse("").strip().equals(value)) {
                return Fingerprint.WORKS;
            }
            TimeUnit.MILLISECONDS.sleep(READ_INTERVAL_MS);
        }
        return reply.isOk() ? "the old value is served" : outcome(reply);
    }

    private static InstanceRecord instance(Map<String, String> metadata) {
        return Instances.plain(SERVICE, "127.0.2.1", 9, true, metadata);
    }

    private ServedConfig config(String dataId) {
        return new ServedConfig(Canary.GROUP, dataId + CanaryCalls.SUFFIX, kind);
    }
}
