package dev.catamaran.legacyraft.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.core.Change;
import dev.catamaran.legacyraft.core.Datum;
import dev.catamaran.legacyraft.core.Position;
import dev.catamaran.legacyraft.core.RaftPeer;
import dev.catamaran.registry.decode.Decoded;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnCommitTest {

    private static final String KEY =
            "com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@orders";

    private static final RaftPeer OURS =
            new RaftPeer(
                    "1.1.1.1:8848",
                    Optional.of("1.1.1.1:8848"),
                    7,
                    0,
                    0,
                    RaftPeer.State.LEADER,
                    Optional.of(new RaftPeer.Pledge(4, new Position(4, 17), 2)));

    /** The value comes out letter by letter, whatever signs, blanks and brackets are in it. */
    @Test
    void aListIsCutOutAsItStands() {
        String value =
                "{ \"instanceList\" : [ {\"ip\":\"1.1.1.1\",\"weight\":1.50,\"metadata\":"
                        + "{\"a\":\"50%25 + %2B 中 \\\",\\\"source\\\":{ }]\"}} ] }";
        Change first = put(value, 18);
        Change second = put("{}", 19);

        CommitForm.Commit read =
                CommitForm.decodePut(CommitForm.encode(OURS, first, List.of(second))).orThrow();

        assertThat(read).isEqualTo(new CommitForm.Commit(OURS, first, List.of(second)));
    }

    /** Who is no leader of ours escapes nothing: a label that looks escaped is meant so. */
    @Test
    void onlyTheSenderAtTheEndOfTheBodyTellsWhoWroteIt() {
        String ours = PeerForm.encode(OURS);
        String real = "{\"ip\":\"2.2.2.2:8848\",\"term\":1}";
        String datum =
                "{\"key\":\"" + KEY + "\",\"value\":{\"a\":\"%25\",\"source\":" + ours + "}}";

        assertThat(OwnCommit.isOurs("{\"datum\":" + datum + ",\"source\":" + ours + "}")).isTrue();
        assertThat(OwnCommit.isOurs("{\"datum\":" + datum + ",\"source\":" + real + "}")).isFalse();
        assertThat(OwnCommit.isOurs("{\"source\":" + real + ",\"datum\":" + datum + "}")).isFalse();
        assertThat(OwnCommit.isOurs("{\"source\":" + ours + "}")).isFalse();
    }

    /** What some home held that is no object travels as well, only not so fast. */
    @Test
    void aValueOfAnotherKindIsLeftToTheOtherReader() {
        assertThat(OwnCommit.read(text(put("[1]", 18)))).isEmpty();
        assertThat(CommitForm.decodePut(CommitForm.encode(OURS, put("5", 18))).value()).isPresent();
    }

    @Test
    void aKeyThatIsNoTextIsRefused() {
        for (String key : List.of("[[[1]]]", "{}", "null")) {
            String body = text(put("{}", 18)).replace('"' + KEY + '"', key);

            assertThat(CommitForm.decodePut(body.getBytes(StandardCharsets.UTF_8)).value())
                    .isEmpty();
        }
    }

    @Test
    void whatNobodyMaySendIsRefused() {
        String strange = text(put("{}", 18)).replace(KEY, "../../etc/passwd");
        String endless =
                text(put("{}", 18)).replace("\"timestamp\":3", "\"timestamp\":" + Long.MAX_VALUE);
        String torn = text(put("{}", 18)).replace("\"value\":{}", "\"value\":{]");

        for (String body : List.of(strange, endless, torn)) {
            assertThat(CommitForm.decodePut(body.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(Decoded.Refused.class);
        }
    }

    private static String text(Change change) {
        return new String(CommitForm.encode(OURS, change), StandardCharsets.UTF_8);
    }

    private static Change put(String value, long index) {
        return new Change.Put(new Datum(KEY, value, 3, new Position(4, index)));
    }
}
