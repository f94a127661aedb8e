package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberEvidence.Source;
import dev.catamaran.legacyraft.shared.SwitchOrder;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.MemberClient.NotSentException;
import dev.catamaran.server.member.report.ReportJson.Report;
import dev.catamaran.server.time.Steady;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Asks each other member at a fixed interval what it is, and reports this one to it.
 *
 * <p>It looks before it speaks: a member whose kind is not known is asked first, because what may
 * be said to it depends on that ({@link VersionRule}). Our own members hear of this one at each
 * interval; real ones in turn, one at each interval, as among themselves (spec: jraft-groups 6.3).
 */
public final class MemberReporter {

    /** Where real servers of 1.3 and later take reports. */
    public static final String PATH = "/nacos/v1/core/cluster/report";

    /** Where Nacos servers before 1.3 take reports. */
    public static final String STATUS_PATH = "/nacos/v1/ns/operator/server/status";

    /** Where they say what they are. */
    static final String SELF = "/nacos/v1/core/cluster/self";

    /** What those before 1.3 answer instead, and those from 2.2 on do not (legacy-raft 1.1). */
    static final String CLUSTER_STATE = "/nacos/v1/ns/operator/cluster/state";

    /** The same of the oldest, which lack that. */
    static final String LEGACY = "/nacos/v1/ns/raft/state";

    /** What tells whether the HTTP raft of a server still runs. */
    static final String RAFT = "/nacos/v1/ns/raft/leader";

    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int NOT_IMPLEMENTED = 501;
    private static final byte[] NO_BODY = {};

    private final MemberRoster roster;
    private final MemberClient client;
    private final GrpcReports grpc;
    private final ScheduledExecutorService timer;
    private final Duration interval;

    /**
     * The servers that have had a first report. That one does not wait for its turn, because Nacos
     * servers reject forwarded writes while only some of them count this member as up.
     */
    private final Set<String> introduced = ConcurrentHashMap.newKeySet();

    /** Touched by the timer's rounds only, which follow each other. */
    private int turn;

    /**
     * A reporter; it says nothing before {@link #start()}.
     *
     * @param roster what to say, and where to note who answers
     * @param client how to say it
     * @param grpc how to say it to servers that want it over gRPC
     * @param timer runs the rounds; owned by the caller
     * @param interval time between two rounds
     */
    public MemberReporter(
            MemberRoster roster,
            MemberClient client,
            GrpcReports grpc,
            ScheduledExecutorService timer,
            Duration interval) {
        this.roster = requireNonNull(roster, "roster is null");
        this.client = requireNonNull(client, "client is null");
        this.grpc = requireNonNull(grpc, "grpc is null");
        this.timer = requireNonNull(timer, "timer is null");
        this.interval = requireNonNull(interval, "interval is null");
    }

    /** Reports now and at each interval until the timer ends. */
    public void start() {
        timer.scheduleWithFixedDelay(
                Steady.work("report-round", this::round),
                0,
                interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /**
     * Asks each other server what it is, and reports this member to none of them.
     *
     * @return completes normally when all have answered, failed or timed out
     */
    public CompletableFuture<Void> survey() {
        return CompletableFuture.allOf(
                roster.addresses().stream()
                        .filter(address -> !address.equals(roster.self()))
                        .map(this::survey)
                        .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<?> survey(String address) {
        return then(address, get(address, SELF), response -> {})
                .thenCompose(
                        response -> {
                            Optional<Report> said = ReportJson.readAnswer(response.body());
                            said.ifPresent(any -> roster.answered(address));
                            hear(address, said);
                            return said.filter(RealServers::canLeave)
                                    .map(server -> lookAtRaft(server, false))
                                    .orElse(CompletableFuture.completedFuture(response));
                        })
                .handle((response, failure) -> address);
    }

    void round() {
        roster.tellIfNobodyDecided();
        List<String> strangers =
                roster.addresses().stream()
                        .filter(address -> !address.equals(roster.self()))
                        .filter(address -> !roster.isFreshCatamaran(address))
                        .toList();
        String next = strangers.isEmpty() ? "" : strangers.get(turn++ % strangers.size());
        for (String address : roster.addresses()) {
            if (strangers.contains(address)) {
                look(address, address.equals(next));
            } else if (!address.equals(roster.self())) {
                report(address);
            }
        }
    }

    /** What is not taken over gRPC goes over HTTP at once, and fails only if it fails there too. */
    private void reportAsWanted(Report server, String address) {
        (server.overGrpc() ? grpc : GrpcReports.NONE)
                .send(address, roster.selfJson(), interval)
                .thenAccept(
                        taken -> {
                            if (!taken) {
                                report(address);
                            }
                        });
    }

    private void report(String address) {
        byte[] body = roster.selfJson().getBytes(StandardCharsets.UTF_8);
        then(
                address,
                client.send("POST", address, PATH, "application/json", body, interval),
                response -> {
                    int status = response.status();
                    if (status == OK) {
                        roster.answered(address);
                        Optional<Report> said = ReportJson.readAnswer(response.body());
                        hear(address, said);
                        if (said.isEmpty()) {
                            askIfOurs(address);
                        }
                    } else if (absent(status)) {
                        // it is below 1.3 and will learn of us in its own way
                        roster.answered(address);
                    } else {
                        roster.failed(address, false);
                        askIfOurs(address);
                    }
                });
    }

    /** Ours take no report of a member that their lists do not name; they say by which they go. */
    private void askIfOurs(String address) {
        if (roster.isFreshCatamaran(address)) {
            then(
                    address,
                    get(address, SELF),
                    response -> hear(address, ReportJson.readAnswer(response.body())));
        }
    }

    /** Asks a member what it is; tells it of this one if it is its turn, or if it is ours. */
    private void look(String address, boolean itsTurn) {
        then(
                address,
                get(address, SELF),
                response -> {
                    Optional<Report> said = ReportJson.readAnswer(response.body());
                    if (absent(response.status())) {
                        lookForLegacy(address, CLUSTER_STATE);
                    } else if (response.status() == OK && said.isPresent()) {
                        roster.answered(address);
                        hear(address, said);
                        boolean tell = introduced.add(address) || itsTurn || said.get().catamaran();
                        boolean canLeave = RealServers.canLeave(said.get());
                        // what one of 2.x is told depends on its answer
                        boolean later = canLeave && !RealServers.is14(said.get());
                        if (canLeave) {
                            lookAtRaft(said.get(), tell && later);
                        }
                        if (tell && !later) {
                            reportAsWanted(said.get(), address);
                        }
                    } else {
                        roster.failed(address, false);
                    }
                });
    }

    /** Whether a server has left the HTTP raft for good; only it can say. */
    private CompletableFuture<MemberResponse> lookAtRaft(Report server, boolean tell) {
        String address = server.address();
        return then(
                address,
                get(address, RAFT),
                response -> {
                    if (response.status() == OK) {
                        roster.real().hasSwitched(server, false);
                    } else if (response.text().contains(SwitchOrder.STOPPED)) {
                        roster.real().hasSwitched(server, true);
                    }
                    if (tell) {
                        report(address);
                    }
                });
    }

    private void lookForLegacy(String address, String path) {
        then(
                address,
                get(address, path),
                response -> {
                    if (response.status() == OK) {
                        roster.answered(address);
                        roster.hear(Source.PROBE, Report.before13(address));
                    } else if (path.equals(CLUSTER_STATE)) {
                        lookForLegacy(address, LEGACY);
                    } else {
                        roster.failed(address, false);
                    }
                });
    }

    /** Only what a member says of itself is heard. */
    private void hear(String address, Optional<Report> said) {
        said.filter(report -> report.address().equals(address))
                .ifPresent(report -> roster.hear(Source.PROBE, report));
    }

    private static boolean absent(int status) {
        return status == NOT_FOUND || status == NOT_IMPLEMENTED;
    }

    private CompletableFuture<MemberResponse> get(String address, String path) {
        return client.send("GET", address, path, "application/json", NO_BODY, interval);
    }

    private CompletableFuture<MemberResponse> then(
            String address,
            CompletableFuture<MemberResponse> call,
            Consumer<MemberResponse> onAnswer) {
        return call.whenComplete(
                (response, failure) -> {
                    if (failure == null) {
                        roster.responded(address);
                        onAnswer.accept(response);
                    } else {
                        Throwable cause =
                                failure instanceof CompletionException && failure.getCause() != null
                                        ? failure.getCause()
                                        : failure;
                        roster.unanswered(address, MemberClient.isPortClosed(cause));
                        roster.failed(address, cause instanceof NotSentException);
                    }
                });
    }
}
