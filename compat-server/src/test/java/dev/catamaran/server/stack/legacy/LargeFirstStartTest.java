package dev.catamaran.server.stack.legacy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.catamaran.judgement.UpgradeState;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.v1.InstancesJson;
import dev.catamaran.registry.v1.LegacyDatum;
import dev.catamaran.registry.v1.LegacyKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.stack.WriteOrigin;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.ManualWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three stacks start on large homes of Nacos 1.x that differ in a few records. */
@Tag("full")
class LargeFirstStartTest {
    private static final List<String> MEMBERS =
            List.of("127.0.0.1:8848", "127.0.0.1:8858", "127.0.0.1:8868");
    private static final int SERVICES = 1_010;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir private Path homes;
    private final Map<String, LegacyStack> stacks = new ConcurrentHashMap<>();
    private final CompletableFuture<Void> filesMayBeRead = new CompletableFuture<>();
    private final AtomicLong valueBytes = new AtomicLong();

    @AfterEach
    void stop() {
        stacks.values().forEach(LegacyStack::close);
        stacks.clear();
    }

    @Test
    void areReadyOnlyOnceWritesAreTakenAndNeitherSendNorRewriteWhatIsEqual() throws Exception {
        for (int member = 0; member < MEMBERS.size(); member++) {
            for (int service = 0; service < SERVICES; service++) {
                store(member, service, 1, "127.0.0.1");
            }
            store(member, member, 2, "127.0.0.2");
            store(member, 3, 1, "127.0.1." + member);
        }
        String untouched = Files.readString(file(1, 500));

        startAll();
        await().atMost(PATIENCE)
                .until(
                        () ->
                                stacks.values().stream()
                                        .allMatch(stack -> stack.leader().isPresent()));
        assertThat(stacks.values())
                .as("while the leader reads")
                .noneMatch(stack -> stack.status().ready());
        filesMayBeRead.complete(null);

        for (LegacyStack stack : stacks.values()) {
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> stack.status().ready());
            assertThat(stack.barrier(PATIENCE)).succeedsWithin(PATIENCE);
        }
        RegistryCommand put = new RegistryCommand.PutInstance(instance(4, "127.0.0.9"));
        await().atMost(PATIENCE)
                .until(
                        () ->
                                stack(0).submit(put, new WriteOrigin(WriteOrigin.Kind.CLIENT, 0))
                                        .join()
                                        .equals(new WriteResult.Done()));
        awaitEqual();
        for (int service = 0; service < MEMBERS.size(); service++) {
            assertThat(stack(0).table().entry(key(service)).orElseThrow().instances())
                    .as("the newest of any member")
                    .containsOnlyKeys(instance(service, "127.0.0.2").key());
        }
        assertThat(file(1, 500)).hasContent(untouched);
        assertThat(valueBytes.get()).isLessThan((long) SERVICES * untouched.length() / 10);

        stop();
        Files.writeString(homes.resolve("2/data/catamaran/legacy/adopted.log"), "broken");
        startAll();
        await().atMost(PATIENCE)
                .until(() -> stacks.values().stream().allMatch(stack -> stack.status().ready()));
        awaitEqual();
        assertThat(stack(2).table().instanceCount()).isEqualTo(SERVICES + 1);

        stop();
        store(0, 500, 1, "127.0.0.77");
        assertThatIOException()
                .as("a file that Nacos has changed")
                .isThrownBy(() -> start(0))
                .withMessageContaining("a 1.x server has written");
        store(1, 4, 1, "127.0.0.1");
        assertThatIOException()
                .as("an old file that was put back")
                .isThrownBy(() -> start(1))
                .withMessageContaining("a 1.x server has written");
    }

    private void awaitEqual() {
        await().atMost(PATIENCE)
                .until(
                        () ->
                                stacks.values().stream()
                                                .map(stack -> stack.table().digest())
                                                .distinct()
                                                .count()
                                        == 1);
    }

    private LegacyStack stack(int member) {
        return requireNonNull(stacks.get(MEMBERS.get(member)));
    }

    private void startAll() throws IOException {
        for (int member = 0; member < MEMBERS.size(); member++) {
            start(member);
        }
    }

    private void start(int member) throws IOException {
        String self = MEMBERS.get(member);
        MemberClient loopback = new LoopbackClient(self, stacks, LoopbackClient.nobodyCutOff());
        MemberClient watched =
                (method, to, path, type, body, timeout) -> {
                    if (!method.equals("GET")) {
                        return loopback.send(method, to, path, type, body, timeout);
                    }
                    return filesMayBeRead
                            .thenCompose(
                                    now -> loopback.send(method, to, path, type, body, timeout))
                            .whenComplete(
                                    (answer, failure) -> {
                                        if (answer != null
                                                && (path.contains("/datum?")
                                                        || path.contains("/inventory"))) {
                                            valueBytes.addAndGet(answer.body().length);
                                        }
                                    });
                };
        LegacyStack stack =
                new LegacyStack(
                        new LegacySettings(
                                self,
                                MEMBERS,
                                Duration.ofSeconds(5),
                                Duration.ofMillis(400),
                                LegacySettings.Rules.OWN),
                        homes.resolve(Integer.toString(member)),
                        watched,
                        new ManualWatch(UpgradeState.START),
                        () -> MEMBERS,
                        Clockwork.MACHINE);
        try {
            stack.start();
        } catch (IOException refused) {
            stack.close();
            throw refused;
        }
        stacks.put(self, stack);
    }

    private static ServiceKey key(int service) {
        return ServiceKey.of("", "", "s" + service);
    }

    private static InstanceRecord instance(int service, String ip) {
        return InstanceRecord.persistent(
                new InstanceKey(key(service), ip, 80, ""), 1, true, Map.of());
    }

    private Path file(int member, int service) {
        return homes.resolve(member + "/data/naming/data/public")
                .resolve(new LegacyKey.Instances(key(service)).fileName());
    }

    private void store(int member, int service, long timestamp, String ip) throws IOException {
        Files.createDirectories(homes.resolve(member + "/data/naming/data/public"));
        Files.writeString(
                file(member, service),
                new LegacyDatum(
                                LegacyRecords.listKey(key(service)),
                                timestamp,
                                InstancesJson.encode(List.of(instance(service, ip))))
                        .encode());
    }
}
