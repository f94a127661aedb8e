package dev.catamaran.tool.live.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A member's status and the answers to orders, for people. */
public final class StatusText {

    private StatusText() {}

    /** The verdict first, then the servers, the stores and what the next step waits for. */
    public static List<String> of(MemberStatus status, List<Reason> reasons) {
        List<String> lines = new ArrayList<>();
        List<String> problems = status.problems();
        lines.add(
                "%s: phase %s%s, as %s sees it"
                        .formatted(
                                problems.isEmpty() ? "OK" : "PROBLEMS",
                                status.phase(),
                                status.epoch() == null ? "" : ", epoch " + status.epoch(),
                                status.member()));
        problems.forEach(problem -> lines.add("  ! " + problem));
        if (status.held()) {
            lines.add("held: " + status.holdReason());
        }
        lines.add("");
        int width =
                status.members().stream().mapToInt(one -> one.address().length()).max().orElse(6);
        String row = "%-" + width + "s  %-14s  %-10s  %s";
        lines.add(row.formatted("SERVER", "RUNS", "STATE", "PHASE"));
        for (MemberStatus.Server server : status.members()) {
            lines.add(
                    row.formatted(
                            server.address(),
                            runs(server),
                            server.state(),
                            Objects.requireNonNullElse(server.phase(), "-")));
        }
        lines.add("");
        addStores(lines, status);
        addReasons(lines, status, reasons);
        return lines;
    }

    /** The version of a member is the one that it shows to Nacos, which would only confuse. */
    private static String runs(MemberStatus.Server server) {
        return switch (server.kind()) {
            case "CATAMARAN" -> "Catamaran";
            case "REAL" -> "Nacos " + Objects.requireNonNullElse(server.version(), "");
            default -> "unknown";
        };
    }

    private static void addStores(List<String> lines, MemberStatus status) {
        for (String name : List.of("legacy", "jraft")) {
            MemberStatus.Store store = status.stacks().get(name);
            if (store != null) {
                lines.add(
                        "%s store  %d services, %d persistent instances%s"
                                .formatted(
                                        name.equals("legacy") ? "1.x" : "2.x",
                                        store.services(),
                                        store.instances(),
                                        name.equals(status.primary()) ? "; takes the writes" : ""));
            }
        }
        lines.add("ephemeral  " + status.leases().count() + " instances");
        MemberStatus.Mirror mirror = status.mirror();
        if (mirror.running() && mirror.lagRecords() != null) {
            lines.add(
                    "mirror     %d records and %d ms behind%s"
                            .formatted(
                                    mirror.lagRecords(),
                                    mirror.lagMs(),
                                    mirror.fullPassAt() == null ? "; the first copy runs" : ""));
        }
        if (status.wayBack() != null && status.phase().equals("JRAFT")) {
            lines.add("rollback   " + status.wayBack().text());
        }
    }

    private static void addReasons(List<String> lines, MemberStatus status, List<Reason> reasons) {
        if (!reasons.isEmpty()) {
            lines.add("");
        }
        for (Reason reason : reasons) {
            String step = reason.step();
            if (reason.rule().equals("way-back")) {
                continue;
            }
            if (step == null) {
                lines.add(reason.text());
            } else if (List.of("order-needed", "confirm-needed").contains(reason.rule())) {
                lines.add(
                        "to %s: catamaran phase %s --member %s%s"
                                .formatted(
                                        step,
                                        step,
                                        status.member(),
                                        step.equals("FINALIZED") ? " --confirm" : ""));
            } else {
                lines.add("to " + step + ": " + reason.text());
            }
        }
    }

    /** An order's verdict, its reasons and, after a dry run, the plan. */
    public static List<String> of(OrderResult result) {
        List<String> lines = new ArrayList<>();
        lines.add(
                result.phase() == null
                        ? result.verdict()
                        : "%s: phase %s, epoch %d%s"
                                .formatted(
                                        result.verdict(),
                                        result.phase(),
                                        result.epoch(),
                                        Boolean.TRUE.equals(result.held()) ? ", held" : ""));
        result.reasons().forEach(reason -> lines.add("  " + reason));
        if (result.plan() != null) {
            result.plan().forEach(step -> lines.add("  - " + step));
        }
        if (result.pause() != null) {
            lines.add(
                    "  writes would wait about %d ms, at most %d ms"
                            .formatted(result.pause().expectedMs(), result.pause().atMostMs()));
        }
        lines.addAll(losses(result));
        return lines;
    }

    /** What a dry run says that the other store cannot hold. */
    public static List<String> losses(OrderResult result) {
        List<String> lines = new ArrayList<>();
        if (result.losses() != null && !result.losses().isEmpty()) {
            lines.add("  " + result.lossesCount() + " records do not fit the other store whole:");
            result.losses().forEach(loss -> lines.add("    " + loss.record() + ": " + loss.what()));
        }
        return lines;
    }
}
