package dev.catamaran.tool.upgrade.watch;

import dev.catamaran.tool.upgrade.watch.Reading.Answer;
import dev.catamaran.tool.upgrade.watch.Reading.NodeReading;
import dev.catamaran.tool.upgrade.watch.Reading.Write;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Something wrong in one reading. It is harm only if it lasts; see {@link Verdict}.
 *
 * @param node where it shows
 * @param subject the instance, server or kind of write; with kind and node, its identity
 * @param detail the server's error, if any
 */
public record Symptom(Kind kind, String node, String subject, String detail) {

    /** Each kind with the time for which a healthy cluster may show it. */
    public enum Kind {
        /** Most nodes list the instance. Nacos repairs a lost update within two rounds of 5 s. */
        MISSING_INSTANCE(20),
        /** Few nodes list the instance, so it may also have ended and be listed too long there. */
        DISPUTED_INSTANCE(20),
        /** Servers report to each other in turn, every 2 s. */
        SEEN_DOWN(15),
        /** An election takes up to 15 s. */
        FAILED_WRITE(20),
        /** A Nacos server refuses logins for some seconds after its start. */
        REFUSED_LOGIN(20),
        FAILED_LIST(20),
        NO_ANSWER(5);

        final Duration limit;

        Kind(int seconds) {
            this.limit = Duration.ofSeconds(seconds);
        }

        boolean isOfInstance() {
            return this == MISSING_INSTANCE || this == DISPUTED_INSTANCE;
        }
    }

    static List<Symptom> of(Reading reading, Expectation expected) {
        List<Symptom> symptoms =
                new ArrayList<>(expected.pushesHeld() ? List.of() : missingInstances(reading));
        for (NodeReading node : reading.nodes()) {
            String at = node.address();
            if (node.answer() == Answer.FORBIDDEN) {
                symptoms.add(new Symptom(Kind.REFUSED_LOGIN, at, "", node.error()));
            }
            if (expected.excuses(at)) {
                continue;
            }
            if (node.answer() == Answer.ABSENT) {
                symptoms.add(new Symptom(Kind.NO_ANSWER, at, "", ""));
                continue;
            }
            if (node.answer() == Answer.FAILED) {
                symptoms.add(new Symptom(Kind.FAILED_LIST, at, "", node.error()));
            }
            node.seesDown().stream()
                    .filter(other -> !expected.excuses(other))
                    .forEach(other -> symptoms.add(new Symptom(Kind.SEEN_DOWN, at, other, "")));
            for (Map.Entry<Write, String> failed : node.failedWrites().entrySet()) {
                String write = failed.getKey().title();
                symptoms.add(new Symptom(Kind.FAILED_WRITE, at, write, failed.getValue()));
            }
        }
        // failed writes still measure a planned outage
        symptoms.removeIf(one -> expected.outage() && one.kind() != Kind.FAILED_WRITE);
        return symptoms;
    }

    /** A node under replacement counts too: once it lists instances, clients believe it. */
    private static List<Symptom> missingInstances(Reading reading) {
        List<Symptom> symptoms = new ArrayList<>();
        List<NodeReading> listing = reading.listing();
        for (String instance : reading.live()) {
            List<NodeReading> lacking =
                    listing.stream().filter(node -> !node.instances().contains(instance)).toList();
            Kind kind =
                    lacking.size() * 2 < listing.size()
                            ? Kind.MISSING_INSTANCE
                            : Kind.DISPUTED_INSTANCE;
            lacking.forEach(node -> symptoms.add(new Symptom(kind, node.address(), instance, "")));
        }
        return symptoms;
    }

    /** Whether this server may be the cause. Writes and logins are forwarded, so any server may. */
    boolean implicates(String server, Liveness instance) {
        return node.equals(server)
                || switch (kind) {
                    case MISSING_INSTANCE, DISPUTED_INSTANCE ->
                            instance.owner().isEmpty() || instance.owner().equals(server);
                    case SEEN_DOWN -> subject.equals(server);
                    case FAILED_WRITE, FAILED_LIST, REFUSED_LOGIN -> true;
                    case NO_ANSWER -> false;
                };
    }

    /** An instance keeps its identity while the number of nodes that lack it changes. */
    String id() {
        return (kind.isOfInstance() ? "instance" : kind.name()) + " " + node + " " + subject;
    }

    Duration limit(Expectation expected) {
        if (expected.outage()) {
            return ChronoUnit.FOREVER.getDuration();
        }
        boolean waits = kind == Kind.FAILED_WRITE && subject.equals(Write.PERSISTENT.title());
        return waits ? kind.limit.plus(expected.writeGap()) : kind.limit;
    }

    /** In words, for this symptom and {@code more} others of its kind at its node. */
    String describe(int more) {
        return switch (kind) {
            case MISSING_INSTANCE, DISPUTED_INSTANCE ->
                    "%s does not list the instance %s%s, which other nodes list as healthy"
                            .formatted(node, subject, more == 0 ? "" : " and " + more + " more");
            case SEEN_DOWN -> "%s sees %s as DOWN".formatted(node, subject);
            case FAILED_WRITE -> "%s fail through %s (%s)".formatted(subject, node, detail);
            case FAILED_LIST -> "%s lists no instances (%s)".formatted(node, detail);
            case REFUSED_LOGIN ->
                    "%s refuses the administrator's credentials, and so probably those of every client. Compare its token secret and authentication settings with those of the other servers (%s)"
                            .formatted(node, detail);
            case NO_ANSWER -> node + " has stopped answering";
        };
    }
}
