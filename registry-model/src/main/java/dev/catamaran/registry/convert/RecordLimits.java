package dev.catamaran.registry.convert;

import dev.catamaran.registry.decode.PlainText;
import dev.catamaran.registry.records.ClusterRecord;
import dev.catamaran.registry.records.HealthChecker;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.Selector;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.registry.v2.GroupPayloads;
import java.util.Map;
import java.util.Optional;

/** Whether the stores can hold what a command writes. Pure. */
public final class RecordLimits {
    /** JSON readers take field names of 50,000 bytes, and a character has up to three. */
    public static final int MAX_LABEL_NAME = 16_384;

    private RecordLimits() {}

    /**
     * Why a client's write must be refused, naming the parameter; empty if it can be stored and
     * read back.
     *
     * @param alsoIn1x whether the 1.x store must hold the record as well as the 2.x groups
     */
    public static Optional<String> refusal(RegistryCommand command, boolean alsoIn1x) {
        Optional<String> refusal = Optional.empty();
        String fields = "'metadata'";
        if (command instanceof RegistryCommand.PutInstance put) {
            refusal =
                    stored(put.record().metadata(), alsoIn1x)
                            .or(() -> reserved(put.record().metadata(), ReservedLabels.OF_2X));
        } else if (command instanceof RegistryCommand.PutService put) {
            fields = "'metadata' or 'selector'";
            refusal =
                    stored(put.record().metadata(), alsoIn1x)
                            .or(() -> selector(put.record().selector()));
        } else if (command instanceof RegistryCommand.PutCluster put) {
            fields = "'metadata' or 'healthChecker'";
            refusal =
                    stored(put.record().metadata(), alsoIn1x)
                            .or(() -> checker(put.record().checker()));
        }
        if (refusal.isEmpty() && !fitsIn2x(command)) {
            return Optional.of(
                    "Param "
                            + fields
                            + " is too large: a record may have "
                            + GroupPayloads.MAX_BYTES
                            + " bytes; shorten it");
        }
        return refusal;
    }

    /** Whether the record is small enough for one entry of a 2.x raft log. */
    public static boolean fitsIn2x(RegistryCommand command) {
        if (command instanceof RegistryCommand.PutInstance put) {
            return FormLimits.inV2(put.record()).isEmpty();
        }
        if (command instanceof RegistryCommand.PutService put) {
            return FormLimits.inV2(put.record()).isEmpty();
        }
        return !(command instanceof RegistryCommand.PutCluster put)
                || fitsIn2x(ServiceRecord.ofDefaults(put.service()), put.record());
    }

    /** Whether a cluster fits into one entry together with its service, as 2.x logs it. */
    public static boolean fitsIn2x(ServiceRecord service, ClusterRecord cluster) {
        return FormLimits.inV2(service, cluster).isEmpty();
    }

    /** Why metadata of either kind of instance, or of a service or cluster, cannot be passed on. */
    public static Optional<String> metadata(Map<String, String> metadata) {
        for (Map.Entry<String, String> label : metadata.entrySet()) {
            if (label.getKey().length() > MAX_LABEL_NAME) {
                return Optional.of(
                        "Param 'metadata' has a key of more than "
                                + MAX_LABEL_NAME
                                + " characters");
            }
            Optional<String> refusal =
                    text("metadata", label.getKey()).or(() -> text("metadata", label.getValue()));
            if (refusal.isPresent()) {
                return refusal;
            }
        }
        return Optional.empty();
    }

    /** Half a surrogate pair cannot be written as UTF-8, so servers would hold different texts. */
    public static Optional<String> text(String parameter, String text) {
        return PlainText.isWellFormed(text)
                ? Optional.empty()
                : Optional.of("Param '" + parameter + "' contains half of a surrogate pair");
    }

    private static Optional<String> stored(Map<String, String> metadata, boolean alsoIn1x) {
        return metadata(metadata)
                .or(() -> alsoIn1x ? reserved(metadata, ReservedLabels.OF_1X) : Optional.empty());
    }

    private static Optional<String> reserved(Map<String, String> metadata, ReservedLabels labels) {
        for (String name : labels.names()) {
            if (metadata.containsKey(name)) {
                return Optional.of(
                        "Param 'metadata' has a reserved key: Nacos "
                                + labels.what().formatted(name)
                                + "; rename it");
            }
        }
        return Optional.empty();
    }

    private static Optional<String> selector(Selector selector) {
        return selector instanceof Selector.Label label
                ? text("selector", label.expression())
                : Optional.empty();
    }

    private static Optional<String> checker(HealthChecker checker) {
        if (checker instanceof HealthChecker.Http http) {
            return text("healthChecker", http.path() + " " + http.headers());
        }
        return checker instanceof HealthChecker.Mysql mysql
                ? text("healthChecker", String.join(" ", mysql.user(), mysql.pwd(), mysql.cmd()))
                : Optional.empty();
    }
}
