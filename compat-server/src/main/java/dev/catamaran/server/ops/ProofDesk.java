package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.proof.Copies;
import dev.catamaran.server.proof.CopiesCheck;
import dev.catamaran.server.proof.WayBack;
import dev.catamaran.server.proof.WayBackCheck;
import dev.catamaran.server.transition.TransitionWatch;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What the comparisons in the background have found, for operators. */
public final class ProofDesk {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final WayBackCheck wayBack;
    private final CopiesCheck copies;
    private final TransitionWatch watch;
    private final LongSupplier wallMs;

    /**
     * A desk.
     *
     * @param wayBack this member's home
     * @param copies the members' copies, where this member decides
     * @param watch what this member acts on
     * @param wallMs what the clock on the wall says, in epoch milliseconds
     */
    public ProofDesk(
            WayBackCheck wayBack, CopiesCheck copies, TransitionWatch watch, LongSupplier wallMs) {
        this.wayBack = requireNonNull(wayBack, "wayBack is null");
        this.copies = requireNonNull(copies, "copies is null");
        this.watch = requireNonNull(watch, "watch is null");
        this.wallMs = requireNonNull(wallMs, "wallMs is null");
    }

    /** The way back on this member; empty where there is none to prove. */
    public Optional<ObjectNode> wayBackHere() {
        return wayBack.known().map(this::json);
    }

    private ObjectNode json(WayBack known) {
        ObjectNode node = JSON.createObjectNode();
        node.put("text", known.word(wallMs.getAsLong()).text());
        node.put("verifiedAt", at(known.verifiedAtMs()));
        node.put("lookedAt", at(known.lookedAtMs()));
        node.put("records", known.records());
        node.put("verified", known.verified());
        node.put("trouble", known.trouble());
        node.put("troubleSince", at(known.since()));
        return node;
    }

    private static @Nullable String at(OptionalLong ms) {
        return ms.isPresent() ? Instant.ofEpochMilli(ms.getAsLong()).toString() : null;
    }

    /** All members' copies, as this one knows them while it decides. */
    public ObjectNode copiesHere() {
        CopiesCheck.Report report = copies.report();
        ObjectNode node = JSON.createObjectNode();
        node.put("comparedAt", at(report.copies().lookedAtMs()));
        report.copies().members().forEach(node.putArray("members")::add);
        ArrayNode differing = node.putArray("differing");
        report.copies()
                .counting()
                .forEach(
                        (place, sinceMs) -> {
                            ObjectNode one = differing.addObject();
                            one.put("member", place.member());
                            one.put("stack", StatusReport.name(place.stack()));
                            one.put("service", place.service().text());
                            one.put("record", report.records().get(place));
                            one.put("since", at(OptionalLong.of(sinceMs)));
                        });
        ObjectNode ways = node.putObject("wayBack");
        report.wayBack()
                .forEach(
                        (member, word) -> {
                            ObjectNode one = ways.putObject(member);
                            one.put("text", word.text());
                            one.put("trouble", word.trouble());
                        });
        return node;
    }

    /** An explanation of the judge, with what was found besides; of other answers nothing. */
    public OpsAnswer added(OpsAnswer explanation) {
        if (explanation.status() != OpsAnswer.OK) {
            return explanation;
        }
        try {
            if (JSON.readTree(explanation.json()) instanceof ArrayNode reasons) {
                reasons.addAll(found());
                return new OpsAnswer(OpsAnswer.OK, reasons.toString());
            }
        } catch (JacksonException notJson) {
            // then it goes as it came
        }
        return explanation;
    }

    private ArrayNode found() {
        CopiesCheck.Report report = copies.report();
        ArrayNode found = JSON.createArrayNode();
        for (Map.Entry<Copies.Place, Long> one : report.copies().counting().entrySet()) {
            found.add(differs(one.getKey(), one.getValue(), report));
        }
        for (Map.Entry<String, WayBack.Word> one : report.wayBack().entrySet()) {
            WayBack.Word word = one.getValue();
            found.add(
                    word.trouble().isEmpty()
                            ? reason("way-back", one.getKey(), word.text(), advice(word))
                            : reason(
                                    "way-back-differs",
                                    one.getKey(),
                                    word.text() + "; " + word.trouble(),
                                    "order a resync of the service, or take its files out of the"
                                        + " home if no stack has it; until then do not start a 1.x"
                                        + " server on this member's home"));
        }
        return found;
    }

    private static String advice(WayBack.Word word) {
        return word.ageMs().isPresent()
                ? "nothing to do"
                : "wait until it is verified before a 1.x server is started on this member's home";
    }

    private ObjectNode differs(Copies.Place place, long sinceMs, CopiesCheck.Report report) {
        String record = report.records().getOrDefault(place, "a record");
        String what =
                "its copy of %s of %s in the %s stack differs from what "
                        .formatted(record, place.service(), StatusReport.name(place.stack()));
        ObjectNode reason =
                report.outvoted().contains(place)
                        ? reason(
                                "copy-differs",
                                place.member(),
                                what + "most members have",
                                repair(place))
                        : reason(
                                "copy-differs",
                                place.member(),
                                what + "others have; no majority says which one is right",
                                "remove nothing yet: start the members that are down, or compare"
                                        + " the lists of all and register what is right");
        reason.put("since", at(OptionalLong.of(sinceMs)));
        return reason;
    }

    private String repair(Copies.Place place) {
        return watch.view().upgrade().primary().equals(Optional.of(place.stack()))
                ? "repair the copy as docs/members/decisions.md says under copy-differs"
                : "order a resync of the service; a record that only this member has is registered,"
                        + " and deregistered once the stacks are equal";
    }

    private static ObjectNode reason(String rule, String member, String evidence, String change) {
        ObjectNode reason = (ObjectNode) Reasons.one(rule, evidence, change).get(0);
        reason.put("member", member);
        return reason;
    }
}
