package dev.catamaran.registry.v1;

import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.LegacyExtras;
import dev.catamaran.registry.records.ServiceKey;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.io.NumberOutput;

/**
 * The fast path of {@link InstancesJson}, for an instance with nothing to escape and nothing of its
 * own in the fields of 1.x: its text is a form with blanks. Every member reads every mirrored
 * instance, and a JSON tree of it costs more than storing it. Reading is a guess, which counts only
 * if the record is written as the same text again; so this judges no JSON and refuses nothing.
 */
final class PlainInstance {

    /** What is read where no extras were written; one object for all such instances. */
    private static final LegacyExtras USUAL =
            LegacyExtras.NONE
                    .with("lastBeat", "0")
                    .with("marked", "false")
                    .with("app", "\"DEFAULT\"");

    private static final String ID = "{\"instanceId\":\"";
    private static final String IP = "\",\"ip\":\"";
    private static final String PORT = "\",\"port\":";
    private static final String WEIGHT = ",\"weight\":";
    private static final String HEALTHY = ",\"healthy\":";
    private static final String ENABLED = ",\"enabled\":";
    private static final String EPHEMERAL = ",\"ephemeral\":";
    private static final String CLUSTER = ",\"clusterName\":\"";
    private static final String SERVICE = "\",\"serviceName\":\"";
    private static final String LABELS = "\",\"metadata\":{";
    private static final String END =
            "},\"lastBeat\":0,\"marked\":false,\"app\":\"DEFAULT\",\"instanceHeartBeatInterval\":5000,"
                + "\"instanceHeartBeatTimeOut\":15000,\"ipDeleteTimeout\":30000}";

    /** Letters of an instance that is read here; far below every bound of {@link Json}. */
    private static final int LONGEST = 8_192;

    private static final boolean SHORTEST_DOUBLES =
            StreamWriteFeature.USE_FAST_DOUBLE_WRITER.enabledByDefault();

    private final String text;
    private int at;

    private PlainInstance(String text) {
        this.text = text;
    }

    /** An instance as it stands in a list; empty if it is no plain one. */
    static Optional<String> write(InstanceRecord record) {
        if (!isPlain(record)) {
            return Optional.empty();
        }
        StringBuilder json = new StringBuilder(512);
        json.append(ID).append(record.instanceId());
        json.append(IP).append(record.key().ip());
        json.append(PORT).append(record.key().port());
        json.append(WEIGHT).append(NumberOutput.toString(record.weight(), SHORTEST_DOUBLES));
        json.append(HEALTHY).append(record.healthy());
        json.append(ENABLED).append(record.enabled());
        json.append(EPHEMERAL).append(record.ephemeral());
        json.append(CLUSTER).append(record.key().cluster());
        json.append(SERVICE).append(record.service().grouped());
        json.append(LABELS);
        String before = "\"";
        for (Map.Entry<String, String> label : record.metadata().entrySet()) {
            json.append(before)
                    .append(label.getKey())
                    .append("\":\"")
                    .append(label.getValue())
                    .append('"');
            before = ",\"";
        }
        return Optional.of(json.append(END).toString());
    }

    private static boolean isPlain(InstanceRecord record) {
        for (Map.Entry<String, String> label : record.metadata().entrySet()) {
            String name = label.getKey();
            // fastjson's references, and the labels from which 1.x derives its times
            boolean special = name.equals("$ref") || name.startsWith("preserved.");
            if (special || !isPlain(name) || !isPlain(label.getValue())) {
                return false;
            }
        }
        InstanceKey key = record.key();
        return (record.extras().fields().isEmpty() || record.extras().equals(USUAL))
                && Double.isFinite(record.weight())
                && !key.ip().isBlank()
                && key.ip().length() <= InstancesJson.MAX_IP_LENGTH
                && isPlain(record.instanceId())
                && isPlain(key.ip())
                && isPlain(key.cluster())
                && isPlain(key.service().group())
                && isPlain(key.service().name());
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter < ' ' || letter == '"' || letter == '\\' || Character.isSurrogate(letter)) {
                return false;
            }
        }
        return true;
    }

    /** The instance that {@link #write} writes as this text; empty if there is none. */
    static Optional<InstanceRecord> read(ServiceKey service, String text) {
        if (text.length() > LONGEST || !text.startsWith(ID) || !text.endsWith(END)) {
            return Optional.empty();
        }
        try {
            InstanceRecord guess = new PlainInstance(text).guess(service);
            return write(guess).filter(text::equals).map(same -> guess);
        } catch (NumberFormatException anotherForm) {
            return Optional.empty();
        }
    }

    private InstanceRecord guess(ServiceKey service) {
        String id = blank(ID, '"');
        String ip = blank(IP, '"');
        int port = Integer.parseInt(blank(PORT, ','));
        double weight = Double.parseDouble(blank(WEIGHT, ','));
        boolean healthy = blank(HEALTHY, ',').equals("true");
        boolean enabled = blank(ENABLED, ',').equals("true");
        boolean ephemeral = blank(EPHEMERAL, ',').equals("true");
        InstanceKey key = new InstanceKey(service, ip, port, blank(CLUSTER, '"'));
        at += SERVICE.length() + service.grouped().length() + LABELS.length();
        SortedMap<String, String> labels = new TreeMap<>();
        while (at < text.length() - END.length()) {
            labels.put(blank("\"", '"'), blank("\":\"", '"'));
            at += "\",".length();
        }
        return new InstanceRecord(key, weight, enabled, healthy, ephemeral, labels, id, USUAL);
    }

    /** What stands between the next words of the form and {@code end}. */
    private String blank(String words, char end) {
        int from = Math.min(at + words.length(), text.length());
        int to = text.indexOf(end, from);
        at = to < 0 ? text.length() : to;
        return text.substring(from, at);
    }
}
