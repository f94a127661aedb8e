package dev.catamaran.tool.upgrade.impact;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.release.BehaviorChange;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Looks for evidence that a changed behaviour hurts this installation. Evidence blocks the upgrade,
 * and a mere hint is a note. Pure.
 *
 * @param target the release that introduces the change
 */
public record BehaviorImpact(BehaviorChange change, String target, Usage usage) {

    CheckResult judge() {
        Set<List<String>> repaired =
                matching(change.unless(), usage.calls()).stream()
                        .map(BehaviorImpact::callerAndService)
                        .collect(toSet());
        List<LoggedCall> calls =
                matching(change.calls(), usage.calls()).stream()
                        .filter(one -> !repaired.contains(callerAndService(one)))
                        .toList();
        List<String> evidence = new ArrayList<>();
        if (!calls.isEmpty()) {
            evidence.add(describe(calls));
        }
        List<String> instances =
                hurtInstances(change, usage.instances()).stream()
                        .map(one -> one.key().toString())
                        .toList();
        if (!instances.isEmpty()) {
            evidence.add("the registered instances include " + Baseline.some(instances));
        }
        List<Client> clients =
                usage.clients().stream()
                        .filter(
                                one ->
                                        change.clients()
                                                .matcher(one.sdk() + ":v" + one.version())
                                                .matches())
                        .toList();
        if (calls.isEmpty() && !clients.isEmpty()) {
            evidence.add("the clients include " + String.join("; ", Client.describe(clients)));
        }
        if (!evidence.isEmpty()) {
            String text = "%s. %s".formatted(String.join(", and ", evidence), sentence());
            Finding finding = CallerImpact.finding(change.name(), text, change.remedy(), calls);
            return CheckResult.of(finding);
        }
        List<LoggedCall> hints = matching(change.hints(), usage.calls());
        if (hints.isEmpty()) {
            hints = matching(change.hints(), usage.counted());
        }
        return CheckResult.ofNotes(
                List.of(
                        hints.isEmpty()
                                ? "No application was seen to depend on %s: %s."
                                        .formatted(change.name(), sentence())
                                : CheckResult.CALLERS
                                        + "%s. %s. If that matters, %s."
                                                .formatted(
                                                        describe(hints),
                                                        sentence(),
                                                        change.remedy())));
    }

    /** What changes, without a full stop. */
    private String sentence() {
        return "On Nacos %s, %s".formatted(target, change.change());
    }

    /** The instances that this change hurts, whichever releases it concerns. */
    public static List<InstanceRecord> hurtInstances(
            BehaviorChange change, List<InstanceRecord> all) {
        Map<List<Object>, Long> atAddress =
                all.stream()
                        .map(InstanceRecord::key)
                        .distinct()
                        .collect(
                                groupingBy(
                                        key -> List.of(key.service(), key.ip(), key.port()),
                                        counting()));
        return all.stream()
                .filter(
                        one -> {
                            List<Object> address =
                                    List.of(one.service(), one.key().ip(), one.key().port());
                            String text =
                                    "ephemeral=%s clusters-at-address=%d slow-heartbeat=%s cluster=%s metadata=%s"
                                            .formatted(
                                                    one.ephemeral(),
                                                    atAddress.get(address),
                                                    hasSlowHeartbeat(one),
                                                    one.key().cluster(),
                                                    one.metadata());
                            return change.instances().matcher(text).find();
                        })
                .toList();
    }

    /** Whether its metadata sets a heartbeat interval that is longer than one of its timeouts. */
    private static boolean hasSlowHeartbeat(InstanceRecord instance) {
        return millis(instance, "heart.beat.interval", 5_000)
                > Math.min(
                        millis(instance, "heart.beat.timeout", 15_000),
                        millis(instance, "ip.delete.timeout", 30_000));
    }

    private static long millis(InstanceRecord instance, String key, long standard) {
        String value = instance.metadata().getOrDefault("preserved." + key, "");
        return value.matches("\\d{1,18}") ? Long.parseLong(value) : standard;
    }

    private static List<String> callerAndService(LoggedCall call) {
        return List.of(call.address(), call.service());
    }

    private List<LoggedCall> matching(Pattern pattern, List<LoggedCall> calls) {
        Set<List<Object>> kinds = new HashSet<>();
        usage.instances().forEach(one -> kinds.add(List.of(one.service().text(), one.ephemeral())));
        calls.stream()
                .filter(BehaviorImpact::registers)
                .forEach(one -> kinds.add(List.of(one.service(), isEphemeral(one))));
        return calls.stream()
                .filter(
                        call -> {
                            boolean mixes =
                                    registers(call)
                                            && kinds.contains(
                                                    List.of(call.service(), !isEphemeral(call)));
                            return pattern.matcher(call.text() + (mixes ? " other-kind=true" : ""))
                                    .find();
                        })
                .toList();
    }

    private static boolean registers(LoggedCall call) {
        return call.method().equals("POST")
                && call.path().endsWith("/instance")
                && call.wasServed()
                && call.parameters().containsKey("serviceName");
    }

    private static boolean isEphemeral(LoggedCall call) {
        return !"false".equals(call.parameters().get("ephemeral"));
    }

    private static String describe(List<LoggedCall> calls) {
        List<String> routes = calls.stream().map(CallerImpact::route).distinct().sorted().toList();
        Set<String> subjects =
                calls.stream()
                        .map(
                                call ->
                                        call.parameters().containsKey("serviceName")
                                                ? call.service()
                                                : call.parameters().getOrDefault("dataId", ""))
                        .filter(name -> !name.isEmpty())
                        .collect(toSet());
        return "%s is called %sby %s"
                .formatted(
                        String.join(" or ", routes),
                        subjects.isEmpty() ? "" : "for " + Baseline.some(subjects) + " ",
                        LoggedCall.describeCallers(calls));
    }
}
