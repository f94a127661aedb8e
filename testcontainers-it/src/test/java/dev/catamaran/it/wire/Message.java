package dev.catamaran.it.wire;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * A reply or a push.
 *
 * @param tree the {@code status} of HTTP or the {@code type} of gRPC, and the {@code body}
 */
record Message(Script script, Script.Step step, ObjectNode tree) {

    /** Neither server promises an order of hosts or names. */
    private static final Comparator<JsonNode> ORDER =
            Comparator.comparing(
                    node ->
                            node.isObject()
                                    ? List.of("ip", "port", "clusterName", "name").stream()
                                            .map(node::path)
                                            .toList()
                                            .toString()
                                    : node.toString());

    /** A place where two messages differ. A side that lacks the field has a missing node. */
    record Difference(Message ofNacos, Message ofMember, String path) {

        JsonNode nacos() {
            return ofNacos.tree.at(path);
        }

        JsonNode member() {
            return ofMember.tree.at(path);
        }

        /** Whether the request's line contains this text. */
        boolean isOf(String request) {
            return (ofNacos.step.verb() + " " + ofNacos.step.argument()).contains(request);
        }

        @Override
        public String toString() {
            return "requests.txt:%d %s: Nacos %.200s, member %.200s"
                    .formatted(ofNacos.step.line(), path, nacos(), member());
        }
    }

    /** A body as a tree with sorted arrays, or as text if it is no JSON object. */
    static JsonNode body(String text) {
        try {
            return text.startsWith("{")
                    ? sorted(JsonMapper.shared().readTree(text))
                    : StringNode.valueOf(text);
        } catch (JacksonException notJson) {
            return StringNode.valueOf(text);
        }
    }

    private static JsonNode sorted(JsonNode node) {
        node.forEach(Message::sorted);
        if (node.isArray()) {
            List<JsonNode> elements = node.valueStream().sorted(ORDER).toList();
            node.asArray().removeAll().addAll(elements);
        }
        return node;
    }

    boolean isPush() {
        return step.verb().equals("PUSH");
    }

    /** The HTTP status, or its counterpart in a gRPC reply. */
    int status() {
        int error = tree.at("/body/errorCode").asInt(0);
        return error == 0 ? tree.path("status").asInt(200) : error;
    }

    /** Where a member's message differs from this one of Nacos. */
    List<Difference> differences(Message member) {
        List<Difference> found = new ArrayList<>();
        compare(new Difference(this, member, ""), found);
        return found;
    }

    private void compare(Difference at, List<Difference> found) {
        JsonNode nacos = at.nacos();
        JsonNode member = at.member();
        Set<String> children = new TreeSet<>();
        if (nacos.isObject() && member.isObject()) {
            children.addAll(nacos.propertyNames());
            children.addAll(member.propertyNames());
        } else if (nacos.isArray() && member.isArray() && nacos.size() == member.size()) {
            for (int i = 0; i < nacos.size(); i++) {
                children.add(Integer.toString(i));
            }
        } else if (!nacos.equals(member)) {
            found.add(at);
        }
        for (String child : children) {
            String escaped = child.replace("~", "~0").replace("/", "~1");
            compare(new Difference(this, at.ofMember(), at.path() + "/" + escaped), found);
        }
    }
}
