package dev.catamaran.server.stack.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Effect;
import dev.catamaran.legacyraft.core.Event;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.MemberClient.MemberResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What a new leader does not learn of its voters, its first beat deletes. */
class RaftTransportTest {

    private static final String NAMES = "{\"services\":{\"dev\":[\"pay\"]},\"count\":1}";

    @Test
    void aRealVoterIsAskedForTheGroupsOfItsServices() {
        String catalog =
                """
                {"count":2,"serviceList":[{"name":"pay","groupName":"A"},
                {"name":"pay","groupName":"B"}]}
                """;
        assertThat(told(answer(200, catalog)).services())
                .containsExactly(
                        ServiceKey.of("dev", "A", "pay"), ServiceKey.of("dev", "B", "pay"));
    }

    @Test
    void withoutACatalogItsNamesStillCount() {
        List<CompletableFuture<MemberResponse>> failures =
                List.of(
                        answer(403, "unknown user!"),
                        answer(200, "<html>"),
                        CompletableFuture.failedFuture(new IOException("reset")));
        for (CompletableFuture<MemberResponse> catalog : failures) {
            assertThat(told(catalog).ungrouped())
                    .containsExactly(ServiceKey.of("dev", "DEFAULT_GROUP", "pay"));
        }
    }

    /** The client has 64 connections to a member, and fails who waits a second for one. */
    @Test
    void aLargeRegistryIsReadWithoutTakingAllConnections() {
        List<CompletableFuture<MemberResponse>> sent = new ArrayList<>();
        List<Event> events = new ArrayList<>();
        fetch(holding(sent, events), 2_000);
        for (int answered = 0; answered < 2_000; answered++) {
            assertThat(sent.size() - answered).isBetween(1, 32);
            sent.get(answered).complete(answer(200, "[null]").join());
        }
        assertThat(events).hasSize(2_000).hasOnlyElementsOfType(Event.Fetched.class);
    }

    @Test
    void fetchesThatWaitFailWithThoseBeforeThemAndLaterOnesAreSent() {
        List<CompletableFuture<MemberResponse>> sent = new ArrayList<>();
        List<Event> events = new ArrayList<>();
        RaftTransport calls = holding(sent, events);
        fetch(calls, 10_000);
        List.copyOf(sent).forEach(call -> call.completeExceptionally(new IOException("reset")));
        assertThat(events).hasSize(10_000).hasOnlyElementsOfType(Event.FetchFailed.class);
        sent.clear();
        fetch(calls, 1);
        assertThat(sent).hasSize(1);
    }

    @Test
    void anInventoryThatTakesLongIsNotAskedForAgainMeanwhile() {
        List<CompletableFuture<MemberResponse>> sent = new ArrayList<>();
        List<Event> events = new ArrayList<>();
        RaftTransport calls = holding(sent, events);
        Effect.FetchInventory wanted = new Effect.FetchInventory("10.0.0.2:8848", 3);
        calls.send(wanted);
        calls.send(wanted);
        assertThat(sent).hasSize(1);

        sent.get(0).completeExceptionally(new IOException("reset"));
        calls.send(wanted);
        assertThat(sent).as("after a failure").hasSize(2);
        calls.send(new Effect.FetchInventory("10.0.0.2:8848", 4));
        assertThat(sent).as("under another ballot").hasSize(3);
        assertThat(events).containsExactly(new Event.InventoryFailed("10.0.0.2:8848", 3));
    }

    private static RaftTransport holding(
            List<CompletableFuture<MemberResponse>> sent, List<Event> events) {
        return new RaftTransport(
                (method, address, path, type, body, timeout) -> {
                    CompletableFuture<MemberResponse> call = new CompletableFuture<>();
                    sent.add(call);
                    return call;
                },
                events::add);
    }

    private static void fetch(RaftTransport calls, int batches) {
        for (int id = 0; id < batches; id++) {
            calls.send(new Effect.Fetch(id, "10.0.0.2:8848", List.of("key")));
        }
    }

    private static Event.ServicesTold told(CompletableFuture<MemberResponse> catalog) {
        MemberClient voter =
                (method, address, path, type, body, timeout) ->
                        path.contains("/catalog/services?") && path.contains("namespaceId=dev")
                                ? catalog
                                : answer(200, NAMES);
        List<Event> events = new ArrayList<>();
        new RaftTransport(voter, events::add).send(new Effect.AskServices("10.0.0.2:8848"));
        assertThat(events).hasSize(1);
        return (Event.ServicesTold) events.get(0);
    }

    private static CompletableFuture<MemberResponse> answer(int status, String body) {
        return CompletableFuture.completedFuture(new MemberResponse(status, body.getBytes(UTF_8)));
    }
}
