package dev.catamaran.server.member.report;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.MemberInfo;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The raft group in which real servers with embedded storage keep their configurations, users and
 * namespaces (spec: jraft-groups 3.6). No member of ours votes in it: whoever takes the place of
 * such a server takes a voter away.
 *
 * @param voters raft addresses of those that vote, as told by each real server that has the group,
 *     by its member address
 */
public record ConfigGroup(SortedMap<String, List<String>> voters) {

    public static final String NAME = "nacos_config";

    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int OK = 200;
    private static final byte[] NO_BODY = {};

    public ConfigGroup {
        voters = Collections.unmodifiableSortedMap(new TreeMap<>(voters));
    }

    /** The group as these reports tell of it. */
    static ConfigGroup of(Stream<ReportJson.Report> reports) {
        SortedMap<String, List<String>> voters = new TreeMap<>();
        reports.filter(report -> !report.configVoters().isEmpty())
                .forEach(report -> voters.put(report.address(), report.configVoters()));
        return new ConfigGroup(voters);
    }

    /** Asks these members at once and waits for their answers; who does not answer has no group. */
    public static ConfigGroup ask(MemberClient client, List<String> members) {
        List<CompletableFuture<Optional<ReportJson.Report>>> asked =
                members.stream()
                        .map(member -> send(client, member).handle((said, failure) -> read(said)))
                        .toList();
        return of(asked.stream().map(CompletableFuture::join).flatMap(Optional::stream));
    }

    private static CompletableFuture<MemberResponse> send(MemberClient client, String member) {
        return client.send("GET", member, MemberReporter.SELF, "application/json", NO_BODY, LIMIT);
    }

    private static Optional<ReportJson.Report> read(@Nullable MemberResponse said) {
        return said != null && said.status() == OK
                ? ReportJson.readAnswer(said.body())
                : Optional.empty();
    }

    /**
     * The voters, if one of them is this member's address.
     *
     * @param self address of the member, {@code ip:port} of its HTTP port
     */
    public Optional<List<String>> ifAmong(String self) {
        int colon = self.lastIndexOf(':');
        int raftPort = MemberInfo.raftPort(Integer.parseInt(self.substring(colon + 1)));
        String peer = self.substring(0, colon + 1) + raftPort;
        return voters.values().stream().filter(all -> all.contains(peer)).findFirst();
    }

    /** Whether the real servers that are there are a majority without this member. */
    public boolean standsWithout(String self) {
        Optional<List<String>> all = ifAmong(self);
        return all.isEmpty() || voters.size() > all.get().size() / 2;
    }
}
