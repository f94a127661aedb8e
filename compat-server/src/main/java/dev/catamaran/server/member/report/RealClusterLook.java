package dev.catamaran.server.member.report;

import static java.util.Objects.requireNonNull;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import dev.catamaran.server.member.identity.Belonging;
import dev.catamaran.server.member.report.ReportJson.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds out whether real servers keep their records in the groups of 2.x, where a member can join
 * them. From 2.2 on they have nothing else; 2.0 and 2.1 say whether they have left the raft of 1.x
 * (spec: upgrade-machinery 2).
 */
public final class RealClusterLook {

    private static final MemberVersion FIRST_WITHOUT_1X =
            MemberVersion.parse("2.2.0").orElseThrow();

    private static final String METRICS = "/nacos/v1/ns/upgrade/ops/metrics?json=true";
    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final int OK = 200;
    private static final byte[] NO_BODY = {};
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final MemberClient client;

    public RealClusterLook(MemberClient client) {
        this.client = requireNonNull(client, "client is null");
    }

    /**
     * Why a member cannot join these servers now; empty once one of them says that it can. Waits
     * for their answers.
     */
    public Optional<String> whyNotYet(List<String> members) {
        StringBuilder why = new StringBuilder();
        for (String address : members) {
            Optional<String> not = whyNotYet(address);
            if (not.isEmpty()) {
                return Optional.empty();
            }
            why.append(why.isEmpty() ? "" : "; ").append(address).append(' ').append(not.get());
        }
        return Optional.of(why.toString());
    }

    private Optional<String> whyNotYet(String address) {
        Optional<Report> said = ask(address, MemberReporter.SELF).flatMap(ReportJson::readAnswer);
        if (said.isPresent() && said.get().catamaran()) {
            // whoever takes the last seat finds no real server to ask
            return said.get().belongs().cluster().equals(Belonging.JOINED)
                    ? Optional.empty()
                    : Optional.of("runs Catamaran, and has not joined Nacos 2.x servers");
        }
        Optional<MemberVersion> version =
                said.flatMap(Report::version).flatMap(MemberVersion::parse);
        if (version.isEmpty()) {
            return Optional.of("does not say what it is");
        }
        if (version.get().below2()) {
            return Optional.of("is a 1.x server");
        }
        if (version.get().compareTo(FIRST_WITHOUT_1X) >= 0) {
            return Optional.empty();
        }
        return ask(address, METRICS).filter(RealClusterLook::isUpgraded).isPresent()
                ? Optional.empty()
                : Optional.of("has not left the raft of 1.x");
    }

    private static boolean isUpgraded(byte[] metrics) {
        try {
            return JSON.readTree(metrics).path("upgraded").asBoolean(false);
        } catch (JacksonException notJson) {
            return false;
        }
    }

    private Optional<byte[]> ask(String address, String path) {
        CompletableFuture<MemberResponse> call =
                client.send("GET", address, path, "application/json", NO_BODY, LIMIT);
        try {
            MemberResponse response = call.join();
            return response.status() == OK ? Optional.of(response.body()) : Optional.empty();
        } catch (CompletionException noAnswer) {
            return Optional.empty();
        }
    }
}
