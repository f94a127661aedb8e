package dev.catamaran.tool.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.live.nacos.Instances;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Departures;
import dev.catamaran.tool.upgrade.plan.Inventory;
import dev.catamaran.tool.upgrade.port.ClusterClient;
import dev.catamaran.tool.upgrade.port.Ticker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AgreementCheckTest {
    private final Map<String, List<InstanceRecord>> nodes =
            new TreeMap<>(Map.of("a", instances("quiet", "busy/v1"), "b", instances("quiet")));
    private final List<String> readings = new ArrayList<>();
    private final Ticker ticker = new InstantTicker();
    private final Baseline before = Baseline.of(List.of(inventory("a")));
    private final Observer.Check check =
            new Observer(new Simulation(1).observer().file(), cluster(), ticker, line -> {})
                    .agreement(
                            List.of("a", "b"),
                            before,
                            reading ->
                                    List.copyOf(
                                            Departures.of(before, before, reading.values())
                                                    .missing()
                                                    .ephemeral()));

    private static List<InstanceRecord> instances(String... services) {
        return Stream.of(services)
                .map(
                        name ->
                                Instances.plain(
                                        ServiceKey.of("", "G", name),
                                        "127.0.0.1",
                                        80,
                                        true,
                                        Map.of()))
                .toList();
    }

    private Inventory inventory(String node) {
        return new Inventory(
                RegistryTable.EMPTY,
                false,
                nodes.get(node).stream()
                        .map(one -> one.key().toString())
                        .collect(Collectors.toSet()),
                Set.of(),
                nodes.get(node));
    }

    private ClusterClient cluster() {
        return (ClusterClient)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ClusterClient.class},
                        (proxy, method, arguments) -> {
                            SortedMap<String, Inventory> reading = new TreeMap<>();
                            if (method.getName().equals("inventories")) {
                                readings.add(
                                        arguments.length == 1 ? "all" : arguments[1].toString());
                                nodes.keySet()
                                        .forEach(
                                                node ->
                                                        reading.put(
                                                                node,
                                                                inventory(node)
                                                                        .only(
                                                                                key ->
                                                                                        arguments
                                                                                                                .length
                                                                                                        == 1
                                                                                                || ((Set<
                                                                                                                        ?>)
                                                                                                                arguments[
                                                                                                                        1])
                                                                                                        .contains(
                                                                                                                key))));
                            }
                            return reading;
                        });
    }

    @Test
    void onlyTheServicesThatDifferedAreReadAgain() throws Exception {
        assertThat(check.problems()).hasSize(1);
        assertThat(check.problems()).hasSize(1);
        nodes.put("b", nodes.get("a"));
        assertThat(check.problems()).isEmpty();
        assertThat(readings).containsExactly("all", "[public##G@@busy/v1]", "[public##G@@busy/v1]");
    }

    @Test
    void aLossElsewhereDuringALongWaitIsSeen() throws Exception {
        assertThat(check.problems()).hasSize(1);
        ticker.pause(Duration.ofSeconds(20));
        nodes.replaceAll((node, earlier) -> instances("busy/v1"));
        assertThat(check.problems()).singleElement().asString().contains("quiet");
    }
}
