package dev.catamaran.server.ops;

import dev.catamaran.judgement.MemberEvidence.State;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.RaftPicture;
import dev.catamaran.server.member.RaftPicture.Eye;
import dev.catamaran.server.member.RaftPicture.Trouble;
import dev.catamaran.server.member.RaftView;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** All raft groups of the cluster in one picture, and in words whether it is a good one. Pure. */
public final class RaftDesk {

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** A member in one of these has a word of its own that is worth something now. */
    private static final Set<State> ANSWERS = EnumSet.of(State.UP, State.UNTRIED);

    private static final String NORMAL =
            "Every raft group elects a leader of its own: different leaders are all right, and so"
                    + " is one for all.";

    private RaftDesk() {}

    /** Groups of some members, which share no group with the others. */
    private record Part(String of, List<RaftPicture> groups) {}

    /**
     * The answer.
     *
     * @param members what is known of each
     * @param shared whether real servers and ours are in the same groups; until then each kind has
     *     groups of its own by the same names
     */
    public static ObjectNode json(List<MemberInfo> members, boolean shared) {
        List<Part> parts =
                shared
                        ? List.of(part("all", members, members))
                        : List.of(
                                part("catamaran", members, of(members, Kind.CATAMARAN)),
                                part("real", members, of(members, Kind.REAL)));
        ObjectNode node = JSON.createObjectNode();
        node.put("answer", words(parts));
        for (Part part : parts) {
            part.groups().forEach(group -> put(node.withArray("/groups").addObject(), part, group));
        }
        return node;
    }

    private static List<MemberInfo> of(List<MemberInfo> members, Kind kind) {
        return members.stream().filter(member -> member.kind() == kind).toList();
    }

    private static Part part(String of, List<MemberInfo> all, List<MemberInfo> seeing) {
        SortedMap<String, SortedMap<String, RaftView>> views = new TreeMap<>();
        for (MemberInfo member : seeing) {
            if (ANSWERS.contains(member.reach().state())) {
                member.said().ifPresent(said -> views.put(member.address(), said.raft()));
            }
        }
        List<String> listed = all.stream().map(MemberInfo::address).toList();
        Set<String> apart =
                all.stream()
                        .filter(member -> !seeing.contains(member) && member.kind() != Kind.UNKNOWN)
                        .map(MemberInfo::address)
                        .collect(Collectors.toSet());
        return new Part(of, RaftPicture.of(views, listed, views.keySet(), apart));
    }

    /** Answers what everybody asks who sees the groups of 2.x for the first time. */
    private static String words(List<Part> parts) {
        List<RaftPicture> groups = parts.stream().flatMap(part -> part.groups().stream()).toList();
        if (groups.isEmpty()) {
            return "No member reports a raft group yet.";
        }
        SortedMap<String, List<String>> whats = new TreeMap<>();
        for (RaftPicture group : groups) {
            for (Trouble one : group.troubles()) {
                whats.computeIfAbsent(one.what(), any -> new ArrayList<>()).add(group.name());
            }
        }
        List<String> troubles = new ArrayList<>();
        whats.forEach((what, names) -> troubles.add(String.join(", ", names) + ": " + what));
        return troubles.isEmpty()
                ? NORMAL
                        + " All "
                        + groups.size()
                        + " groups have one, and every member follows it."
                : NORMAL + " But look at this: " + String.join("; ", troubles) + ".";
    }

    private static void put(ObjectNode node, Part part, RaftPicture group) {
        node.put("name", group.name()).put("of", part.of());
        node.put("leader", orNull(group.leader())).put("term", group.term());
        group.voters().forEach(node.putArray("voters")::add);
        for (Eye eye : group.eyes()) {
            ObjectNode one = node.withArray("/members").addObject();
            one.put("member", eye.member()).put("leader", orNull(eye.view().leader()));
            one.put("term", eye.view().term());
            eye.view().committed().ifPresent(index -> one.put("committed", index));
            eye.view().applied().ifPresent(index -> one.put("applied", index));
            eye.lag().ifPresent(lag -> one.put("lag", lag));
        }
        node.putArray("troubles");
        for (Trouble trouble : group.troubles()) {
            ObjectNode one = node.withArray("/troubles").addObject();
            one.put("id", trouble.id()).put("what", trouble.what()).put("do", trouble.advice());
        }
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
