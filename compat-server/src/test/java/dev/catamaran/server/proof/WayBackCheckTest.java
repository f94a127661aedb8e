package dev.catamaran.server.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Phase;
import dev.catamaran.judgement.Stack;
import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.registry.v1.ServiceJson;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.transition.ManualWatch;
import dev.catamaran.server.transition.TransitionView.Knowledge;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WayBackCheckTest {

    private static final UpgradeState JRAFT =
            UpgradeState.START.movedTo(Phase.MIRRORING).movedTo(Phase.JRAFT);
    private static final ServiceKey ORDERS = ServiceKey.of("", "", "orders");
    private static final ServiceKey PAYMENTS = ServiceKey.of("", "", "payments");

    private final ManualWatch watch = new ManualWatch(JRAFT);
    private final MemoryStack jraft = new MemoryStack(Stack.JRAFT);
    private final Map<String, String> files = new TreeMap<>();
    private final AtomicLong nowMs = new AtomicLong(1_000);
    private Runnable whileRead = () -> {};
    private final WayBackCheck check =
            new WayBackCheck(
                    watch,
                    jraft,
                    home -> {
                        files.forEach(home::add);
                        whileRead.run();
                    },
                    nowMs::get);

    @BeforeEach
    void fill() {
        jraft.put(instance(ORDERS, 80, 1));
        jraft.put(instance(ORDERS, 81, 1));
        jraft.put(instance(PAYMENTS, 80, 1));
        write(ORDERS, 1);
        write(PAYMENTS, 1);
    }

    @Test
    void aHomeThatHoldsEverythingIsVerified() {
        WayBack known = look(1);

        assertThat(known.good()).isTrue();
        assertThat(known.word(5_500).text()).isEqualTo("way back verified 4 s ago, 5 of 5 records");
        assertThat(known.trouble()).isEmpty();
    }

    @Test
    void aRecordThatStaysDifferentIsNamedWithWhatBothHold() {
        look(1);
        jraft.put(instance(ORDERS, 81, 5));

        WayBack soon = look(1);
        assertThat(soon.good()).as("it may be on its way").isTrue();
        assertThat(soon.verified()).isEqualTo(4);

        WayBack late = look(2);
        assertThat(late.good()).isFalse();
        assertThat(late.trouble())
                .isEqualTo(
                        "instance 10.0.0.1:81#DEFAULT of public##DEFAULT_GROUP@@orders differs in"
                                + " weight: '1.0' in the home, '5.0' in the cluster");
        assertThat(late.since()).isEqualTo(soon.lookedAtMs());
        assertThat(late.verifiedAtMs()).isEqualTo(OptionalLong.of(1_000));

        write(ORDERS, 2);
        assertThat(look(1).good()).isTrue();
    }

    @Test
    void aHomeThatIsAlwaysALittleBehindIsVerifiedAsOfTheLookBefore() {
        for (int write = 2; write < 12; write++) {
            write(ORDERS, write);
            jraft.put(instance(ORDERS, 80, write));
            WayBack known = look(1);

            assertThat(known.trouble()).isEmpty();
            assertThat(known.verifiedAtMs().orElse(0)).isEqualTo(nowMs.get() - 2_000);
        }
    }

    @Test
    void whatIsWrittenWithoutEndAndNeverArrivesIsNamed() {
        whileRead = () -> jraft.put(instance(ORDERS, 80, (double) nowMs.get()));

        WayBack known = look(Lasting.LOOKS);

        assertThat(known.verifiedAtMs()).isEmpty();
        assertThat(known.trouble()).contains("10.0.0.1:80");
    }

    @Test
    void recordsThatOnlyOneSideHasAreFound() {
        files.keySet().removeIf(name -> name.contains("payments"));
        assertThat(look(3).trouble())
                .isEqualTo("service of public##DEFAULT_GROUP@@payments is missing in the home");

        write(PAYMENTS, 1);
        jraft.put(new RegistryCommand.RemoveService(ORDERS));
        assertThat(look(3).trouble()).contains("orders is in the home only");
    }

    @Test
    void oneLetterThatRotsInAVerifiedFileIsFound() {
        assertThat(look(2).good()).isTrue();

        files.replaceAll((name, text) -> text.replace("\"weight\":1.0", "\"weight\":3.0"));

        assertThat(look(3).trouble()).contains("'3.0' in the home, '1.0' in the cluster");
    }

    @Test
    void theSwitchesOfTheClusterCountToo() {
        jraft.put(
                new RegistryCommand.PutSwitches(
                        SwitchRecord.DEFAULTS.with(SwitchField.HEALTH_CHECK_ENABLED, "false")));

        assertThat(look(3).trouble()).startsWith("the cluster's switches are others");
    }

    @Test
    void aFileThatCannotBeReadIsTroubleAtOnce() {
        String name = new LegacyKey.Instances(ORDERS).text();
        files.put("public/" + name, "");

        WayBack known = look(1);
        assertThat(known.good()).isFalse();
        assertThat(known.trouble()).startsWith("public/" + name + " cannot be read");
        assertThat(known.verified()).isEqualTo(3);
    }

    @Test
    void anOlderCopyOfARecordIsTroubleForA14ServerReadsIt() {
        String name = "public/" + new LegacyKey.Instances(ORDERS).text();
        files.put(name + ".datum", new LegacyDatum(key(ORDERS), 1, "[]").encode());
        files.put(name, files.getOrDefault(name, "").replace("\"timestamp\":1", "\"timestamp\":9"));

        assertThat(look(1).trouble()).startsWith(name + ".datum is an older copy of a record");
        assertThat(look(1).verified()).isEqualTo(5);
    }

    @Test
    void thereIsNothingToProveInOtherPhases() {
        look(1);
        watch.move(JRAFT.fencedFor(Phase.MIRRORING));
        check.look();
        assertThat(check.known()).as("not decided yet").isPresent();

        watch.move(JRAFT.fencedFor(Phase.MIRRORING).movedTo(Phase.MIRRORING));
        check.look();
        assertThat(check.known()).isEmpty();

        watch.publish(JRAFT, Knowledge.UNCONFIRMED);
        check.look();
        assertThat(check.known()).isEmpty();
    }

    @Test
    void aHomeThatCannotBeReadAtAllIsNoProof() {
        WayBackCheck blind =
                new WayBackCheck(
                        watch,
                        jraft,
                        home -> {
                            throw new IOException("Input/output error");
                        },
                        nowMs::get);
        blind.look();

        WayBack known = blind.known().orElseThrow();
        assertThat(known.good()).isFalse();
        assertThat(known.trouble()).contains("Input/output error");
        assertThat(known.word(0).text()).isEqualTo("way back not verified yet, 0 of 5 records");
    }

    private WayBack look(int times) {
        for (int look = 0; look < times; look++) {
            check.look();
            nowMs.addAndGet(1_000);
        }
        return check.known().orElseThrow();
    }

    private static RegistryCommand instance(ServiceKey service, int port, double weight) {
        return new RegistryCommand.PutInstance(
                InstanceRecord.persistent(
                        new InstanceKey(service, "10.0.0.1", port, ""), weight, true, Map.of()));
    }

    private static String key(ServiceKey service) {
        return new LegacyKey.Instances(service).text();
    }

    /** Writes what the cluster holds of a service as a 1.x server does. */
    private void write(ServiceKey service, long timestamp) {
        ServiceEntry entry = jraft.table().entry(service).orElseThrow();
        String meta = new LegacyKey.Service(service).text();
        files.put(
                "public/" + meta,
                new LegacyDatum(meta, timestamp, ServiceJson.encode(entry)).encode());
        files.put(
                "public/" + key(service),
                new LegacyDatum(
                                key(service),
                                timestamp,
                                InstancesJson.encode(entry.instances().values()))
                        .encode());
    }
}
