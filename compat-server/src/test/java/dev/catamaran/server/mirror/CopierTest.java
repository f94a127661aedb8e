package dev.catamaran.server.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.registry.records.RegistryCommand;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.registry.records.ServiceRecord;
import dev.catamaran.server.stack.MemoryStack;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.stack.WriteResult;
import dev.catamaran.server.time.Clockwork;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CopierTest {

    /** The next turn copies newer records, which the rest of this one would overwrite. */
    @Test
    void sendsNothingMoreOnceItHasGivenUp() throws InterruptedException {
        List<Object> sent = new ArrayList<>();
        CompletableFuture<WriteResult> answer = new CompletableFuture<>();
        InvocationHandler slow =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("stack")) {
                        return Stack.JRAFT;
                    }
                    if (method.isDefault()) {
                        return InvocationHandler.invokeDefault(proxy, method, arguments);
                    }
                    sent.add(arguments[0]);
                    return answer;
                };
        Class<?>[] port = {RegistryStack.class};
        RegistryStack target =
                (RegistryStack) Proxy.newProxyInstance(port[0].getClassLoader(), port, slow);
        ServiceKey orders = ServiceKey.parse("orders");
        RegistryCommand first = new RegistryCommand.PutService(ServiceRecord.ofDefaults(orders));
        RegistryCommand second =
                new RegistryCommand.PutInstance(
                        InstanceRecord.persistent(
                                new InstanceKey(orders, "10.0.0.1", 80, ""), 1, true, Map.of()));
        Copier copier =
                new Copier(
                        target,
                        new Assignment(1, 1, Stack.LEGACY),
                        Duration.ofSeconds(1),
                        new Waits(Clockwork.MACHINE));

        copier.copy(List.of(first, second));
        answer.complete(new WriteResult.Done());

        assertThat(copier.whole()).isFalse();
        assertThat(sent).contains(first).doesNotContain(second);
    }

    @Test
    void sendsManySmallServicesInFewLoads() throws InterruptedException {
        MemoryStack target = new MemoryStack(Stack.JRAFT);
        Copier copier =
                new Copier(
                        target,
                        MirrorFixture.TO_JRAFT,
                        Duration.ofMinutes(1),
                        new Waits(Clockwork.MACHINE));

        copier.copy(
                IntStream.range(0, 600).mapToObj(n -> MirrorFixture.put("s" + n, 80, "")).toList());

        assertThat(copier.whole()).isTrue();
        assertThat(target.sentTogether()).containsExactly(256, 256, 88);
    }
}
