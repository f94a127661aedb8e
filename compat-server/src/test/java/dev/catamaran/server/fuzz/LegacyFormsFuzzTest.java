package dev.catamaran.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.legacyraft.wire.BeatForm;
import dev.catamaran.legacyraft.wire.CommitForm;
import dev.catamaran.legacyraft.wire.DatumForm;
import dev.catamaran.legacyraft.wire.DatumSummary;
import dev.catamaran.legacyraft.wire.NamesForm;
import dev.catamaran.legacyraft.wire.PeerForm;
import dev.catamaran.legacyraft.wire.PublishForm;
import dev.catamaran.registry.decode.Decoded;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Each form of the legacy raft is decoded to a value or a refusal, and throws nothing. */
class LegacyFormsFuzzTest {
    private static final String KEY = "com.alibaba.nacos.naming.iplist.public##G@@s";
    private static final String POSITION = "{\"ballot\":4,\"index\":17}";
    private static final String NACOS =
            "{\"ip\":\"127.0.0.2:8848\",\"voteFor\":\"127.0.0.2:8848\",\"term\":1,"
                    + "\"leaderDueMs\":16301,\"heartbeatDueMs\":5000,\"state\":\"LEADER\"}";
    private static final String MEMBER =
            NACOS.replace(
                    "}",
                    ",\"catamaran\":{\"ballot\":4,\"position\":" + POSITION + ",\"epoch\":2}}");
    private static final String VALUE =
            "{\"instanceList\":[{\"ip\":\"127.0.0.9\",\"port\":80,\"metadata\":{\"a\":\"50%25\"}}]}";
    private static final String DATUM =
            "{\"key\":\"%s\",\"timestamp\":3,\"value\":%s,\"catamaran\":%s}"
                    .formatted(KEY, VALUE, POSITION);
    private static final String BEAT =
            "{\"beat\":{\"peer\":%s,\"datums\":[{\"key\":\"iplist.public##G@@s\",\"timestamp\":3,\"catamaran\":%s}]}}"
                    .formatted(MEMBER, POSITION);
    private static final String OWN_COMMIT =
            "{\"datum\":%s,\"catamaranMore\":[%s],\"source\":%s}".formatted(DATUM, DATUM, MEMBER);

    private record Form(String valid, Function<byte[], Decoded<?>> decoder) {
        static Form ofText(String valid, Function<String, Decoded<?>> decoder) {
            return new Form(valid, bytes -> decoder.apply(new String(bytes, UTF_8)));
        }
    }

    private static final List<Form> JSON_FORMS =
            List.of(
                    Form.ofText(MEMBER, PeerForm::decode),
                    Form.ofText(DATUM, DatumForm::decode),
                    Form.ofText(DATUM, DatumForm::decodeStored),
                    new Form("[" + DATUM + ",null]", DatumForm::decodeList),
                    new Form(DATUM, PublishForm::decode),
                    new Form(BEAT, BeatForm::decode),
                    new Form(
                            "{\"datum\":%s,\"source\":%s}".formatted(DATUM, NACOS),
                            CommitForm::decodePut),
                    new Form(OWN_COMMIT, CommitForm::decodePut),
                    new Form(
                            "{\"datum\":{\"key\":\"%s\",\"catamaran\":%s},\"source\":%s}"
                                    .formatted(KEY, POSITION, MEMBER),
                            CommitForm::decodeDelete),
                    new Form(
                            "{\"services\":{\"public\":[\"G@@s\",\"t\"]},\"catamaran\":{\"whole\":true,\"deleted\":{\"%s\":3}}}"
                                    .formatted(KEY),
                            NamesForm::decode),
                    new Form(
                            "{\"serviceList\":[{\"name\":\"s\",\"groupName\":\"G\"}]}",
                            body -> NamesForm.decodeCatalog("public", body)));
    private static final List<Form> TEXT_FORMS =
            List.of(
                    Form.ofText(KEY, DatumForm::decodeKey),
                    Form.ofText(KEY + "%2C" + KEY, DatumForm::decodeKeys),
                    Form.ofText("1\n3 4 17 0123abc " + KEY + "\n", DatumSummary::decode));
    private static final byte[] GZIPPED_BEAT =
            BeatForm.encode(BeatForm.decode(BEAT.getBytes(UTF_8)).orThrow());

    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void damagedInputIsDecodedOrRefused(@ForAll long seed) {
        Mutator mutator = new Mutator(seed);
        JSON_FORMS.forEach(form -> feed(mutator.json(form.valid()), form.decoder()));
        TEXT_FORMS.forEach(
                form -> feed(mutator.bytes(form.valid().getBytes(UTF_8)), form.decoder()));
        feed(mutator.bytes(GZIPPED_BEAT), BeatForm::decode);
    }

    private static void feed(byte[] input, Function<byte[], Decoded<?>> decoder) {
        Mutator.check(input, () -> assertThat(decoder.apply(input)).isNotNull());
    }

    @Example
    void theUndamagedFormsAreDecoded() {
        assertThat(Stream.concat(JSON_FORMS.stream(), TEXT_FORMS.stream()))
                .allSatisfy(
                        form ->
                                assertThat(
                                                form.decoder()
                                                        .apply(form.valid().getBytes(UTF_8))
                                                        .value())
                                        .isPresent());
    }
}
