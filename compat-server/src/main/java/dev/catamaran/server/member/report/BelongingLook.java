package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.identity.Belonging;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Asks members to which cluster they belong, before this one lives with them. */
public final class BelongingLook {

    /** A member that runs says so at once, and one that does not is no reason to wait. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private static final int OK = 200;
    private static final byte[] NO_BODY = {};

    private final MemberClient client;

    public BelongingLook(MemberClient client) {
        this.client = requireNonNull(client, "client is null");
    }

    /** What those of them say that run now and are ours. Waits for their answers. */
    public SortedMap<String, Belonging> at(Collection<String> members) {
        Map<String, CompletableFuture<MemberResponse>> calls = new TreeMap<>();
        for (String member : members) {
            calls.put(
                    member,
                    client.send(
                            "GET",
                            member,
                            MemberReporter.SELF,
                            "application/json",
                            NO_BODY,
                            LIMIT));
        }
        SortedMap<String, Belonging> told = new TreeMap<>();
        calls.forEach(
                (member, call) -> {
                    try {
                        MemberResponse answer = call.join();
                        if (answer.status() == OK) {
                            ReportJson.readAnswer(answer.body())
                                    .filter(ReportJson.Report::catamaran)
                                    .ifPresent(report -> told.put(member, report.belongs()));
                        }
                    } catch (CompletionException noAnswer) {
                        // whoever is away is met when it comes
                    }
                });
        return told;
    }
}
