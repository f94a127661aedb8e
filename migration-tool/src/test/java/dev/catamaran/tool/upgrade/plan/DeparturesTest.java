package dev.catamaran.tool.upgrade.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.tool.upgrade.file.UpgradeFile.AllowedMissing;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance is written as its service and a port: a1 and a2 are two instances of service a. */
class DeparturesTest {

    private static Inventory listing(String instances) {
        Set<String> keys =
                Stream.of(instances.split(" ", -1))
                        .filter(one -> !one.isEmpty())
                        .map(
                                one ->
                                        new InstanceKey(
                                                        ServiceKey.of(
                                                                "public", "G", one.substring(0, 1)),
                                                        "127.0.0.1",
                                                        Integer.parseInt(one.substring(1)),
                                                        "DEFAULT")
                                                .toString())
                        .collect(Collectors.toSet());
        return new Inventory(RegistryTable.EMPTY, false, keys, Set.of(), List.of());
    }

    private static Departures between(String first, String before, String now) {
        return Departures.of(
                Baseline.of(List.of(listing(first))),
                Baseline.of(List.of(listing(before))),
                List.of(listing(now)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a deployment,                             a1 b1, a1 b1, a2 b1, 1, 0",
        "a whole service is redeployed,            a1 a2, a1 a2, a3 a4, 2, 0",
        "one replacement for two,                  a1 a2, a1 a2, a3,    1, 1",
        "another service grows,                    a1 b1, a1 b1, b1 b2, 0, 1",
        "the new instance came before the step,    a1,    a1 a2, a2,    1, 0",
        "the new instance is the one that is lost, a1,    a1 a2, a1,    0, 1",
        "an earlier deployment excuses no loss,    a1 a2, a1 a3, a3,    0, 1",
        "a service that began during the job,      b1,    a1 b1, b1,    0, 1",
        "an earlier loss is not counted again,     a1 a2, a1,    a3,    1, 0"
    })
    void onlyInstancesWithoutASuccessorAreMissing(
            String name, String first, String before, String now, int replaced, int missing) {
        Departures departures = between(first, before, now);

        assertThat(departures.replaced()).isEqualTo(replaced);
        assertThat(departures.missing().ephemeral()).hasSize(missing);
        assertThat(departures.excess(AllowedMissing.DEFAULT)).hasSize(missing);
        assertThat(departures.excess(AllowedMissing.ALL)).isEmpty();
    }

    @Test
    void everyEmptiedServiceIsNamed() {
        String all = "a1 b1 c1 d1 e1 f1 g1 h1 h2";

        Departures departures = between(all, all, "h1");

        assertThat(departures.describeEmptied()).contains("G@@a", "G@@g").doesNotContain("G@@h");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "deployments under way,      a1 a2 b1, a1 b1 b2, none beyond",
        "nothing has started,        a1 a2 b1, a1 b1,    1 instance has not come back",
        "more ended than started,    a1 a2 a3 b1, a1 b1 b2, 2 instances have not come back",
        "a service has no instances, a1 b1,    b1 b2,    1 instance has not come back"
    })
    void theSummaryDoesNotCallADeploymentALoss(
            String name, String before, String now, String text) {
        assertThat(between(before, before, now).describeMissing())
                .startsWith(text)
                .contains("G@@a");
    }
}
