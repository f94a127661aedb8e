package dev.catamaran.registry.v2;

import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.ServiceJson;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Small archives and documents that unfold to more than a small process has, and the largest honest
 * snapshot that must fit. Runs in a process of its own, with as little memory as a member needs,
 * and says of each what became of it.
 */
final class HostileSizes {

    private static final int MANY = 6_000_000;
    private static final ServiceKey SERVICE = ServiceKey.of("", "", "svc");
    private static final String NO_SELECTOR =
            "C0.com.alibaba.nacos.naming.selector.NoneSelector<90>";

    private HostileSizes() {}

    public static void main(String[] args) {
        feed("objects", body("<01>kW", NO_SELECTOR + "<60>", "<60>"));
        feed("maps", body("<01>kW", "", "HZ"));
        feed("lists", body("<01>kW", "", "x"));
        feed("references", body("<01>kW", "HZ", "Q<92>"));
        feed("definitions", definitions());
        feed("entries", entries());
        feed("text", text());
        byte[] zeros = zeros();
        say("zeros", SnapshotArchive.unpack(zeros, ""));
        say("files", SnapshotArchive.KEY_VALUES.unpackFiles(zeros, ""));
        say("tokens", InstancesJson.decode(SERVICE, "[" + "{},".repeat(MANY / 2) + "{}]"));
        String labels = ",\"\":\"\"".repeat(MANY / 3);
        say("labels", ServiceJson.decode(SERVICE, "{\"metadata\":{\"k\":\"v\"" + labels + "}}"));
        byte[] honest = SnapshotArchive.unpack(honest(), "").orThrow();
        say("honest", SnapshotBodies.decodeInstances(honest));
    }

    private static void feed(String name, byte[] body) {
        say(name, SnapshotBodies.decodeInstances(body));
    }

    private static void say(String name, Decoded<?> decoded) {
        String answer =
                decoded instanceof Decoded.Refused<?> refused
                        ? "refused, " + refused.refusal()
                        : "read " + ((Collection<?>) decoded.orThrow()).size();
        System.out.println(name + ": " + answer);
    }

    /** A map with one entry of very many parts. */
    private static byte[] body(String start, String first, String part) {
        byte[] head = WireText.bytes("H" + start + first);
        byte[] one = WireText.bytes(part);
        byte[] body = Arrays.copyOf(head, head.length + MANY * one.length + 2);
        for (int at = head.length; at < body.length - 2; at += one.length) {
            System.arraycopy(one, 0, body, at, one.length);
        }
        Arrays.fill(body, body.length - 2, body.length, (byte) 'Z');
        return body;
    }

    /** A type may be defined as often as somebody likes, with fields of any names. */
    private static byte[] definitions() {
        String fields = "<00>".repeat(64);
        String definition = "C0.com.alibaba.nacos.naming.selector.NoneSelector<c8>@" + fields;
        byte[] one = WireText.bytes(definition + "<60>" + "N".repeat(64));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(WireText.bytes("H<01>kW"));
        for (int i = 0; i < 300_000; i++) {
            body.writeBytes(one);
        }
        return body.toByteArray();
    }

    private static byte[] entries() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(WireText.bytes("H<01>kH"));
        for (int i = 0; i < MANY / 2; i++) {
            body.writeBytes(
                    new byte[] {4, digit(i), digit(i >> 6), digit(i >> 12), digit(i >> 18)});
            body.write('N');
        }
        return body.toByteArray();
    }

    private static byte digit(int value) {
        return (byte) ('0' + (value & 63));
    }

    /** One text without an end, in chunks, with a last character that doubles its memory. */
    private static byte[] text() {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(WireText.bytes("H<01>k"));
        byte[] chunk = new byte[3 + 0x8000];
        Arrays.fill(chunk, (byte) 'x');
        chunk[0] = 'R';
        chunk[1] = (byte) 0x80;
        chunk[2] = 0;
        for (int i = 0; i < 1_900; i++) {
            body.writeBytes(chunk);
        }
        return body.toByteArray();
    }

    private static byte[] zeros() {
        return SnapshotArchive.KEY_VALUES.packFiles(Map.of("a", new byte[200_000_000]));
    }

    private static byte[] honest() {
        List<InstanceRecord> instances = new ArrayList<>();
        for (int i = 0; i < 150_000; i++) {
            String name = "com.example.orders.api.OrderService" + i / 10;
            ServiceKey service = ServiceKey.of("team-" + i / 10 % 10, "", name);
            String ip = "10.%d.%d.%d".formatted(i >> 16, i >> 8 & 255, i & 255);
            instances.add(
                    InstanceRecord.persistent(
                            new InstanceKey(service, ip, 8080, "DEFAULT"),
                            1 + i % 3,
                            true,
                            Map.of("zone", "az-" + i % 3, "version", "1.4." + i % 50)));
        }
        return SnapshotArchive.INSTANCES.pack(SnapshotBodies.encodeInstances(instances));
    }
}
