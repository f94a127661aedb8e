package dev.catamaran.server.stack.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.KeyMap;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.server.member.MemberClient;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class DatumReadsTest {

    private static final String KEY = "com.alibaba.nacos.naming.domains.meta.public##G@@s";
    private static final String MEMBER = "10.0.0.1:8848";
    private static final int LONGEST_ANSWER = 12 << 20;

    private final AtomicInteger calls = new AtomicInteger();
    private KeyMap<Datum> datums = KeyMap.empty();
    private boolean endless;

    /** A member whose answers are cut off at half of what twelve large services have. */
    private CompletableFuture<MemberClient.MemberResponse> answer(String path) {
        calls.incrementAndGet();
        String asked =
                URLDecoder.decode(path.substring(path.indexOf('=') + 1), StandardCharsets.UTF_8);
        String text =
                path.startsWith(DatumReads.INVENTORY)
                        ? (endless ? next(asked) : DatumReads.part(datums, asked))
                        : DatumForm.encodeList(
                                DatumForm.decodeKeys(asked).orThrow().stream()
                                        .map(datums::get)
                                        .toList());
        return text.length() > LONGEST_ANSWER
                ? CompletableFuture.failedFuture(new MemberClient.TooLongException("too long"))
                : CompletableFuture.completedFuture(
                        new MemberClient.MemberResponse(
                                200, text.getBytes(StandardCharsets.UTF_8)));
    }

    private DatumReads reads(int services, int length) {
        String value = "{\"name\":\"" + "x".repeat(length) + "\"}";
        for (int i = 0; i < services; i++) {
            datums = datums.with(KEY + i, new Datum(KEY + i, value, 1 + i, Position.NONE));
        }
        return new DatumReads(
                new MemberClient() {
                    @Override
                    public CompletableFuture<MemberResponse> send(
                            String method,
                            String address,
                            String pathAndQuery,
                            String contentType,
                            byte[] body,
                            Duration timeout) {
                        return answer(pathAndQuery);
                    }
                });
    }

    @Test
    void whatDoesNotFitIntoOneAnswerComesInSeveral() {
        DatumReads reads = reads(12, 2 << 20);
        List<String> keys = IntStream.range(0, 12).mapToObj(i -> KEY + i).toList();
        assertThat(reads.ofKeys(MEMBER, keys, Position.NONE).join())
                .extracting(Datum::key)
                .isEqualTo(keys);
        assertThat(calls.get()).isGreaterThan(3);
    }

    @Test
    void anInventoryComesInPartsAndWhole() {
        DatumReads reads = reads(12, 2 << 20);
        AtomicInteger parts = new AtomicInteger();
        assertThat(reads.all(MEMBER, parts::incrementAndGet).join()).isEqualTo(datums.values());
        assertThat(parts).as("each part is a sign of life").hasValueGreaterThan(1);
        assertThat(calls.get()).isGreaterThan(3);
    }

    @Test
    void aMemberWithoutDatumsHasAnEmptyInventory() {
        assertThat(reads(0, 0).all(MEMBER, () -> {}).join()).isEmpty();
    }

    /** Each part goes on after the last one, and there is always another. */
    @Test
    @Tag("full")
    void anInventoryWithoutAnEndIsRefused() {
        endless = true;
        assertThatThrownBy(() -> reads(0, 0).all(MEMBER, () -> {}).join())
                .hasMessageContaining("more than 500000 keys");
    }

    private String next(String after) {
        int from = after.isEmpty() ? 0 : Integer.parseInt(after.substring(KEY.length())) + 1;
        return DatumForm.encodeList(
                IntStream.range(from, from + 60_000)
                        .mapToObj(i -> KEY + "%07d".formatted(i))
                        .map(key -> Optional.of(new Datum(key, "{}", 1, Position.NONE)))
                        .toList());
    }
}
