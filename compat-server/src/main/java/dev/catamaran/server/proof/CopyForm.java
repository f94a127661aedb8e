package dev.catamaran.server.proof;

import dev.catamaran.judgement.Doubts.Doubt;
import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.reconcile.Diff;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What members tell each other of their copies, as JSON. */
final class CopyForm {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A service with more records is named, and not what in it differs. */
    private static final int MOST_RECORDS = 20_000;

    /** Of each kind in a question: one is enough to bar a switch. */
    private static final int MOST_DOUBTS = 5;

    /**
     * Of what is wrong with a home; so a question stays below {@link CopyDesk#MAX_QUESTION_BYTES}.
     */
    private static final int MOST_LETTERS = 500;

    private CopyForm() {}

    /**
     * What the deciding member asks.
     *
     * @param digests of its own copies; empty texts for those that it does not name
     * @param found the first of its findings; empty while it has not looked yet
     * @param oddInLegacy whether a majority holds another legacy copy than the one who is asked
     */
    record Question(Map<Stack, String> digests, Optional<Findings> found, boolean oddInLegacy) {
        Question {
            digests = Map.copyOf(digests);
        }
    }

    /**
     * A member's answer.
     *
     * @param differing digests of all services, by stack, where the stack's digest is another one
     *     than that in the question
     * @param wayBack what it knows of the way back
     * @param told the first of what it was told last
     */
    record Answer(
            Map<Stack, Map<ServiceKey, String>> differing,
            Optional<WayBack.Word> wayBack,
            Findings told) {
        Answer {
            differing = Collections.unmodifiableMap(new EnumMap<>(differing));
        }
    }

    static String word(Stack stack) {
        return stack.name().toLowerCase(Locale.ROOT);
    }

    /**
     * A question: the digests of whoever asks, and what it has found.
     *
     * @param member who is asked
     */
    static byte[] question(Map<Stack, String> digests, Optional<Findings> found, String member) {
        ObjectNode node = JSON.createObjectNode();
        digests.forEach((stack, digest) -> node.put(word(stack), digest));
        found.ifPresent(
                all -> {
                    write(all, node.putObject("found"));
                    node.put("oddInLegacy", all.isOddInLegacy(member));
                });
        return JSON.writeValueAsBytes(node);
    }

    private static void write(Findings found, ObjectNode into) {
        ArrayNode copies = into.putArray("copies");
        found.copies().entrySet().stream()
                .limit(MOST_DOUBTS)
                .forEach(
                        one ->
                                copies.addObject()
                                        .put("member", one.getKey().member())
                                        .put("stack", word(one.getKey().stack()))
                                        .put("service", one.getKey().service().text())
                                        .put("outvoted", one.getValue().outvoted()));
        ArrayNode homes = into.putArray("homes");
        for (Doubt home : found.homes().stream().limit(MOST_DOUBTS).toList()) {
            String what = home.what();
            homes.addObject()
                    .put("member", home.member())
                    .put("what", what.substring(0, Math.min(MOST_LETTERS, what.length())));
        }
    }

    /** Reads a question; what is none names no digest and no doubt. */
    static Question readQuestion(byte[] body) {
        Map<Stack, String> digests = new EnumMap<>(Stack.class);
        JsonNode node = read(body);
        for (Stack stack : Stack.values()) {
            digests.put(stack, node.path(word(stack)).asString(""));
        }
        return new Question(
                digests,
                node.optional("found").map(CopyForm::findings),
                node.path("oddInLegacy").asBoolean(false));
    }

    private static Findings findings(JsonNode node) {
        SortedMap<Copies.Place, Findings.Finding> copies = new TreeMap<>();
        for (JsonNode one : first(node.path("copies"))) {
            boolean legacy = one.path("stack").asString("").equals(word(Stack.LEGACY));
            copies.put(
                    new Copies.Place(
                            one.path("member").asString(""),
                            legacy ? Stack.LEGACY : Stack.JRAFT,
                            ServiceKey.parse(one.path("service").asString(""))),
                    new Findings.Finding(one.path("outvoted").asBoolean(false), 0));
        }
        List<Doubt> homes = new ArrayList<>();
        for (JsonNode one : first(node.path("homes"))) {
            homes.add(new Doubt(one.path("member").asString(""), one.path("what").asString("")));
        }
        return new Findings(copies, homes);
    }

    private static List<JsonNode> first(JsonNode list) {
        return list.valueStream().limit(MOST_DOUBTS).toList();
    }

    static String write(Answer answer) {
        ObjectNode node = JSON.createObjectNode();
        ObjectNode stacks = node.putObject("differing");
        answer.differing()
                .forEach(
                        (stack, services) -> {
                            ObjectNode one = stacks.putObject(word(stack));
                            services.forEach((service, digest) -> one.put(service.text(), digest));
                        });
        if (!answer.told().equals(Findings.NONE)) {
            write(answer.told(), node.putObject("told"));
        }
        answer.wayBack()
                .ifPresent(
                        word -> {
                            ObjectNode one = node.putObject("wayBack");
                            word.ageMs().ifPresent(ageMs -> one.put("ageMs", ageMs));
                            one.put("verified", word.verified());
                            one.put("records", word.records());
                            one.put("trouble", word.trouble());
                        });
        return node.toString();
    }

    /** Reads an answer; empty if it is none. */
    static Optional<Answer> readAnswer(byte[] body) {
        JsonNode node = read(body);
        if (!node.has("differing")) {
            return Optional.empty();
        }
        Map<Stack, Map<ServiceKey, String>> differing = new EnumMap<>(Stack.class);
        for (Stack stack : Stack.values()) {
            JsonNode services = node.path("differing").path(word(stack));
            if (services.isObject()) {
                Map<ServiceKey, String> digests = new TreeMap<>();
                services.propertyStream()
                        .forEach(
                                one ->
                                        digests.put(
                                                ServiceKey.parse(one.getKey()),
                                                one.getValue().asString("")));
                differing.put(stack, digests);
            }
        }
        return Optional.of(
                new Answer(differing, wayBack(node.path("wayBack")), findings(node.path("told"))));
    }

    private static Optional<WayBack.Word> wayBack(JsonNode node) {
        if (!node.isObject()) {
            return Optional.empty();
        }
        return Optional.of(
                new WayBack.Word(
                        node.has("ageMs")
                                ? OptionalLong.of(node.path("ageMs").asLong(0))
                                : OptionalLong.empty(),
                        node.path("verified").asInt(0),
                        node.path("records").asInt(0),
                        node.path("trouble").asString("")));
    }

    private static JsonNode read(byte[] body) {
        try {
            return JSON.readTree(body);
        } catch (JacksonException notJson) {
            return JSON.createObjectNode();
        }
    }

    /** The records of a service as texts, by their names; secrets are masked. */
    static SortedMap<String, String> records(RegistryTable table, ServiceKey service) {
        List<ServiceEntry> entries = table.entry(service).map(List::of).orElse(List.of());
        SortedMap<String, String> records = new TreeMap<>();
        Diff.between(RegistryTable.EMPTY, RegistryTable.of(entries), MOST_RECORDS)
                .forEach(one -> records.put(one.record(), one.right()));
        return records;
    }

    static String write(SortedMap<String, String> records) {
        ObjectNode node = JSON.createObjectNode();
        records.forEach(node::put);
        return node.toString();
    }

    static SortedMap<String, String> readRecords(byte[] body) {
        SortedMap<String, String> records = new TreeMap<>();
        read(body)
                .propertyStream()
                .forEach(one -> records.put(one.getKey(), one.getValue().asString("")));
        return records;
    }
}
