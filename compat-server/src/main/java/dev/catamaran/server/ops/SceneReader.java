package dev.catamaran.server.ops;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import dev.catamaran.server.member.MemberInfo.Kind;
import dev.catamaran.server.member.RaftPicture;
import dev.catamaran.server.member.RaftView;
import dev.catamaran.server.scale.Scene;
import dev.catamaran.server.scale.Scene.Group;
import dev.catamaran.server.scale.Seat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Asks all members at once which list they go by, and lays it beside their raft groups. */
final class SceneReader {

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final byte[] NO_BODY = {};
    private static final int OK = 200;

    private final MemberDirectory members;
    private final SeatDesk own;
    private final MemberClient client;

    SceneReader(MemberDirectory members, SeatDesk own, MemberClient client) {
        this.members = requireNonNull(members, "members is null");
        this.own = requireNonNull(own, "own is null");
        this.client = requireNonNull(client, "client is null");
    }

    /**
     * The cluster now.
     *
     * @param also somebody to ask who need not be in the list
     */
    CompletableFuture<Scene> read(Optional<String> also) {
        Map<String, Seat> seats = new ConcurrentHashMap<>();
        seats.put(members.self(), own.seat());
        Set<String> asked = new TreeSet<>(members.addresses());
        also.ifPresent(asked::add);
        asked.remove(members.self());
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        for (String address : asked) {
            answers.add(
                    client.send("GET", address, ScaleDesk.SEAT, "text/plain", NO_BODY, PATIENCE)
                            .handle(
                                    (answer, failure) -> {
                                        if (failure == null && answer.status() == OK) {
                                            ScaleJson.seat(answer.body())
                                                    .filter(seat -> seat.member().equals(address))
                                                    .ifPresent(seat -> seats.put(address, seat));
                                        }
                                        return null;
                                    }));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(all -> scene(seats));
    }

    private Scene scene(Map<String, Seat> seats) {
        List<MemberInfo> all = members.members();
        SortedMap<String, SortedMap<String, RaftView>> views = new TreeMap<>();
        all.stream()
                .filter(member -> seats.containsKey(member.address()))
                .forEach(
                        member ->
                                member.said()
                                        .ifPresent(
                                                said -> views.put(member.address(), said.raft())));
        SortedMap<String, Group> groups = new TreeMap<>();
        for (RaftPicture picture :
                RaftPicture.of(views, members.addresses(), views.keySet(), Set.of())) {
            groups.put(
                    picture.name(),
                    new Group(
                            Optional.of(picture.leader())
                                    .filter(leader -> !leader.isEmpty())
                                    .map(RaftPicture::member),
                            picture.voters().stream().map(RaftPicture::member).toList(),
                            picture.cutOff()));
        }
        return new Scene(
                members.addresses(),
                seats,
                all.stream()
                        .filter(member -> member.kind() == Kind.REAL)
                        .map(MemberInfo::address)
                        .collect(Collectors.toSet()),
                groups);
    }
}
