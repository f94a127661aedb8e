package dev.catamaran.legacyraft.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Beat;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.registry.decode.Decoded;
import dev.catamaran.registry.decode.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More keys than a member takes at once: nothing of them is taken for all there is. */
@Tag("slow")
class WireLimitsTest {

    @Test
    void aBeatOfTooManyKeysIsRefused() {
        String peer = "{\"ip\":\"10.0.0.1:8848\",\"term\":1,\"state\":\"LEADER\"}";

        refused(
                "{\"beat\":{\"peer\":" + peer + ",\"datums\":[%s]}}",
                "{\"key\":\"meta.public##G@@s\",\"timestamp\":1}",
                BeatForm::decode);
    }

    @Test
    void anAnswerOfTooManyDatumsIsRefused() {
        refused("[%s]", "null", DatumForm::decodeList);
    }

    @Test
    void anAnswerOfTooManyNamesIsRefused() {
        refused("{\"services\":{\"public\":[%s]}}", "\"G@@s\"", NamesForm::decode);
    }

    /** Half a megabyte of gzip may not become a hundred (spec: legacy-raft 9.2 S3). */
    @Test
    void aBodyThatGrowsAHundredfoldIsRefused() {
        byte[] bomb = Text.gzip("{\"beat\":\"" + "a".repeat(20_000_000) + "\"}");
        byte[] twice = Text.gzip("a".repeat(1_000));

        assertThat(BeatForm.decode(bomb).refused())
                .map(Refusal::toString)
                .hasValueSatisfying(why -> assertThat(why).contains("inflates to more than"));
        assertThat(Text.plain(twice)).hasSize(1_000);
    }

    /** After the highest number there is no later change (spec: legacy-raft 9.2 S1). */
    @Test
    void aTimestampThatNothingCanFollowIsNotTaken() {
        String key = "com.alibaba.nacos.naming.domains.meta.public##G@@s";
        String datum = "{\"key\":\"" + key + "\",\"value\":{},\"timestamp\":%d}";
        String leader = "{\"ip\":\"10.0.0.1:8848\",\"term\":1,\"state\":\"LEADER\"}";
        String commit = "{\"datum\":" + datum + ",\"source\":" + leader + "}";

        assertThat(CommitForm.decodePut(bytes(commit.formatted(Long.MAX_VALUE))).refused())
                .map(Refusal::toString)
                .hasValueSatisfying(why -> assertThat(why).contains("datum.timestamp"));
        assertThat(CommitForm.decodePut(bytes(commit.formatted(1L << 62))).refused()).isEmpty();
        // a record that is there already is kept, with a timestamp that leaves room
        assertThat(DatumForm.decodeStored(datum.formatted(Long.MAX_VALUE)).orThrow().timestamp())
                .isLessThan(Long.MAX_VALUE - (1L << 60));
    }

    /** The most regular names there can be. */
    @Test
    void aBeatOfManyLikeNamesIsRead() {
        RaftPeer leader =
                new RaftPeer(
                        "10.0.0.1:8848",
                        Optional.empty(),
                        1,
                        1,
                        1,
                        RaftPeer.State.LEADER,
                        Optional.empty());
        List<Beat.Item> items =
                IntStream.range(0, 200_000)
                        .mapToObj(
                                i ->
                                        new Beat.Item(
                                                "com.alibaba.nacos.naming.iplist.public##G@@s" + i,
                                                1,
                                                Position.NONE))
                        .toList();

        assertThat(BeatForm.decode(BeatForm.encode(new Beat(leader, items))).orThrow().items())
                .hasSize(200_000);
    }

    private static void refused(String body, String entry, Function<byte[], Decoded<?>> decoder) {
        String most = (entry + ",").repeat(WireLimits.MAX_KEYS - 1) + entry;

        assertThat(decoder.apply(bytes(body.formatted(most))).refused()).isEmpty();
        assertThat(decoder.apply(bytes(body.formatted(most + "," + entry))).refused())
                .map(Refusal::toString)
                .hasValueSatisfying(why -> assertThat(why).contains("" + WireLimits.MAX_KEYS));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
