package dev.catamaran.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand.MarkHealth;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.SwitchRecord;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Beside Nacos 1.x a list that is written for a change of health can undo a registration. */
class HealthWriterTest {
    private static final String SELF = "127.0.0.1:8848";
    private static final InstanceRecord STORED =
            InstanceRecord.persistent(
                    new InstanceKey(ServiceKey.of("", "", "orders"), "127.0.0.9", 80, ""),
                    1,
                    true,
                    Map.of());
    private static final MarkHealth DOWN = new MarkHealth(STORED.key(), false);

    private final HealthOverlay overlay = new HealthOverlay();
    private final List<MarkHealth> written = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private RegistryTable table = RegistryTable.EMPTY.with(STORED);
    private List<String> members = List.of(SELF);
    private boolean shared = true;
    private final HealthWriter writer =
            new HealthWriter(
                    overlay,
                    () -> shared,
                    () ->
                            Optional.of(
                                    new CheckDuty(
                                            Stack.LEGACY,
                                            table,
                                            SELF,
                                            members,
                                            SwitchRecord.DEFAULTS)),
                    mark -> {
                        written.add(mark);
                        table = table.with(STORED.withHealthy(mark.healthy()));
                        return CompletableFuture.completedFuture(new WriteResult.Done());
                    },
                    (method, address, path, type, body, timeout) -> {
                        calls.add(method + " " + address + path);
                        return CompletableFuture.completedFuture(
                                new MemberClient.MemberResponse(200, new byte[0]));
                    });

    @Test
    void writesNothingToASharedRaftAndEverythingOnceNacosHasLeft() {
        writer.mark(DOWN);
        writer.reconcile();
        assertThat(written).isEmpty();
        assertThat(writer.isHealthy(STORED)).isFalse();

        shared = false;
        writer.reconcile();
        assertThat(written).containsExactly(DOWN);
        assertThat(overlay.all()).isEmpty();
    }

    @Test
    void forgetsTheHealthOfAnInstanceThatIsRemoved() {
        writer.mark(DOWN);
        table = table.without(STORED.key());

        writer.reconcile();

        assertThat(writer.isHealthy(STORED)).isTrue();
    }

    @Test
    void takesAnOperatorsWordToTheOwnerOfTheService() {
        members = List.of("127.0.0.2:8848");

        assertThat(writer.set(DOWN, false).join()).isEqualTo(new WriteResult.Done());

        assertThat(calls)
                .singleElement()
                .asString()
                .startsWith("PUT 127.0.0.2:8848/nacos/v1/ns/health/instance?")
                .endsWith("healthy=false");
        assertThat(written).isEmpty();
        assertThat(writer.isHealthy(STORED)).isFalse();
    }
}
