package dev.catamaran.server.ops;

import dev.catamaran.server.member.MemberListText;
import dev.catamaran.server.scale.ScalePlan;
import dev.catamaran.server.scale.Scene;
import dev.catamaran.server.scale.Seat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Orders to let a member come or go, and what is said of the lists, as JSON. */
public final class ScaleJson {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Set<String> FIELDS = Set.of("join", "leave", "dryRun", "reason", "by");

    private ScaleJson() {}

    /**
     * An order.
     *
     * @param member who it is about
     * @param comes whether that member joins
     */
    public record Wanted(String member, boolean comes, boolean dryRun, String reason, String by) {
        String text() {
            return (comes ? "join of " : "leave of ") + member;
        }
    }

    /**
     * Reads an order.
     *
     * @throws IllegalArgumentException saying what is wrong with it
     */
    public static Wanted read(byte[] body) {
        JsonNode node = OrderJson.object(body);
        OrderJson.check(node, FIELDS);
        String joins = OrderJson.text(node, "join");
        String leaves = OrderJson.text(node, "leave");
        if (joins.isEmpty() == leaves.isEmpty()) {
            throw new IllegalArgumentException("say either 'join' or 'leave', with an address");
        }
        String member = joins + leaves;
        if (!MemberListText.isAddress(member)) {
            throw new IllegalArgumentException("'" + member + "' is not " + MemberListText.FORM);
        }
        return new Wanted(
                member,
                leaves.isEmpty(),
                OrderJson.flag(node, "dryRun"),
                OrderJson.text(node, "reason"),
                OrderJson.text(node, "by"));
    }

    /** The answer to an order that may be, or was, carried out. */
    static ObjectNode steps(ScalePlan.Steps steps, boolean dryRun, List<String> troubles) {
        ObjectNode node = JSON.createObjectNode();
        node.put("dryRun", dryRun);
        steps.told().forEach(node.putArray("steps")::add);
        troubles.forEach(node.putArray("troubles")::add);
        node.put("next", "GET /catamaran/v1/members: settled becomes true when all of it is done");
        return node;
    }

    /** What is said of the whole cluster. */
    static ObjectNode scene(Scene scene) {
        ObjectNode node = JSON.createObjectNode();
        List<String> waits = scene.waitsFor();
        node.put("settled", waits.isEmpty());
        waits.forEach(node.putArray("waitsFor")::add);
        scene.listed().forEach(node.putArray("listed")::add);
        node.putArray("members");
        for (String member : scene.listed()) {
            Seat seat = scene.seats().get(member);
            if (seat == null) {
                ObjectNode one = node.withArray("/members").addObject();
                one.put("member", member).put("answers", scene.real().contains(member));
                one.put("real", scene.real().contains(member));
            } else {
                node.withArray("/members").add(seat(seat).put("answers", true));
            }
        }
        node.putArray("groups");
        scene.groups()
                .forEach(
                        (name, group) -> {
                            ObjectNode one = node.withArray("/groups").addObject();
                            one.put("name", name).put("leader", group.leader().orElse(null));
                            group.voters().forEach(one.putArray("voters")::add);
                        });
        return node;
    }

    public static ObjectNode seat(Seat seat) {
        ObjectNode node = JSON.createObjectNode();
        node.put("member", seat.member()).put("ready", seat.ready()).put("empty", seat.empty());
        node.put("source", seat.source()).put("writable", seat.writable());
        node.put("notTaken", seat.notTaken().orElse(null));
        seat.listed().forEach(node.putArray("listed")::add);
        seat.written().forEach(node.putArray("written")::add);
        return node;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(one -> one.asString("")).toList();
    }

    /** What a member answered of itself; empty if it is no such answer. */
    public static Optional<Seat> seat(byte[] body) {
        try {
            JsonNode node = JSON.readTree(body);
            String refused = node.path("notTaken").asString("");
            return node.path("listed").isArray()
                    ? Optional.of(
                            new Seat(
                                    node.path("member").asString(""),
                                    texts(node.path("listed")),
                                    texts(node.path("written")),
                                    node.path("source").asString(""),
                                    node.path("writable").asBoolean(false),
                                    refused.isEmpty() ? Optional.empty() : Optional.of(refused),
                                    node.path("ready").asBoolean(false),
                                    node.path("empty").asBoolean(false)))
                    : Optional.empty();
        } catch (JacksonException noSeat) {
            return Optional.empty();
        }
    }
}
