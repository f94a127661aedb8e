package dev.catamaran.tool.upgrade.impact;

import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.tool.live.nacos.replay.MetricNames;
import dev.catamaran.tool.live.nacos.replay.PushProbe;
import dev.catamaran.tool.live.nacos.replay.ReadRequest;
import dev.catamaran.tool.live.nacos.replay.ServiceSettingsProbe;
import dev.catamaran.tool.release.GeneratedDifferences;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.callers.LoggedCall;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.Client;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the service settings, subscribers and metrics in use that a target treats differently. */
record ChannelImpact(GeneratedDifferences known, Usage usage) {
    private static final String SETTING_CHANGED = "service-setting-changed";

    static boolean isSetting(Finding finding) {
        return finding.check().equals(SETTING_CHANGED);
    }

    List<Finding> findings() {
        Map<String, List<String>> servicesByEffect = new TreeMap<>();
        for (ServiceRecord service : usage.services()) {
            known.change("setting", ServiceSettingsProbe.rowOf(service))
                    .map(change -> ServiceSettingsProbe.describe(change.before(), change.after()))
                    .ifPresent(
                            effect ->
                                    servicesByEffect
                                            .computeIfAbsent(effect, first -> new ArrayList<>())
                                            .add(describe(service)));
        }
        String remedy =
                "first make sure that their consumers cope with the new effect. Then give them a"
                        + " threshold from 0 to 1, and remove any selector; the running servers"
                        + " show the change at once";
        List<Finding> findings = new ArrayList<>();
        servicesByEffect.forEach(
                (effect, services) -> {
                    String evidence =
                            "the settings of %s have another effect on Nacos %s: %s"
                                    .formatted(Baseline.some(services), known.to(), effect);
                    findings.add(
                            CallerImpact.finding(SETTING_CHANGED, evidence, remedy, List.of()));
                });
        return findings;
    }

    private static String describe(ServiceRecord service) {
        return "%s (protection threshold %s)"
                .formatted(service.key().text(), service.protectThreshold());
    }

    /** SDKs also poll, so a lost push only delays them. */
    CheckResult pushes() {
        boolean servesHttp = usage.hasAdapter() || !Trait.LACKS_V1_API.test(known.to());
        List<Client> subscribers =
                Stream.concat(
                                usage.calls().stream()
                                        .filter(
                                                call ->
                                                        call.parameters()
                                                                .containsKey(
                                                                        ReadRequest.SUBSCRIBER))
                                        .map(LoggedCall::client),
                                usage.clients().stream().filter(client -> !client.grpc()))
                        .filter(
                                client ->
                                        known.change("push", PushProbe.udp(client.sdk()))
                                                .filter(change -> change.after().equals("no"))
                                                .isPresent())
                        .toList();
        return subscribers.isEmpty() || !servesHttp
                ? CheckResult.NOTHING
                : note(
                        "Nacos %s sends no UDP pushes, so these subscribers see a change only at their next poll, up to 10 s later: %s."
                                .formatted(
                                        known.to(),
                                        String.join("; ", Client.describe(subscribers))));
    }

    /** Takes the metrics of the running server that no earlier target has dropped. */
    CheckResult metrics(Set<String> exposed) {
        List<String> gone = known.metrics(true).stream().filter(exposed::contains).toList();
        gone.forEach(exposed::remove);
        return gone.isEmpty()
                ? CheckResult.NOTHING
                : note("Dashboards and alerts lose these metrics on Nacos %s: %s."
                                .formatted(
                                        known.to(),
                                        MetricNames.describe(gone, known.metrics(false))))
                        .withNotes(
                                List.of(
                                        "Nacos %s lacks these metrics: %s"
                                                .formatted(known.to(), String.join(", ", gone))));
    }

    private static CheckResult note(String text) {
        return CheckResult.ofNotes(List.of(CheckResult.CALLERS + text));
    }
}
