package dev.catamaran.tool.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ServerReply;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditLinesTest {

    /** As a member answered them; its own tests hold the same text. */
    private static final List<String> GOLDEN =
            List.of(
                    "{\"sequence\":1,\"previous\":\"0000000000000000000000000000000000000000000000000000000000000000\",\"entry\":{},\"hash\":\"9ee66318de683803ff3a910c299ccdc829e2ef7ee8eba95cb7a01d0c39ef2d0d\"}",
                    "{\"sequence\":2,\"previous\":\"9ee66318de683803ff3a910c299ccdc829e2ef7ee8eba95cb7a01d0c39ef2d0d\",\"entry\":{\"kind\":\"move\",\"at\":\"2023-11-14T22:13:20Z\",\"member\":\"10.0.0.1:8848\",\"cluster\":\"c1\",\"revision\":2,\"phase\":\"FENCED\",\"epoch\":2,\"from\":\"MIRRORING\",\"to\":\"JRAFT\",\"held\":false,\"holdReason\":\"\",\"digest\":\"abc\",\"because\":\"ordered:"
                        + " JRAFT was ordered by"
                        + " anna\"},\"hash\":\"a3a3aaea843b48e6671e685f75f8ace6ab5ff8c25fb95e00462b9e5833e910a6\"}");

    private static final List<String> LINES = lines(8);

    @Test
    void whatAMemberAnswersIsWhole() {
        AuditLines golden = AuditLines.of("member", GOLDEN);

        assertThat(golden.problem()).isEmpty();
        assertThat(golden.head()).startsWith("a3a3aaea843b");
        assertThat(AuditStory.of(golden).get(1))
                .contains("FENCED for JRAFT at epoch 2: ordered: JRAFT was ordered by anna");
    }

    @Test
    void everyChangeIsFound() {
        assertThat(AuditLines.of("f", LINES).problem()).isEmpty();

        List<String> changed = new ArrayList<>(LINES);
        changed.set(3, LINES.get(3).replace("\"n\":4", "\"n\":5"));
        assertThat(AuditLines.of("f", changed).problem()).contains("entry 4 was changed");

        List<String> missing = new ArrayList<>(LINES);
        missing.remove(3);
        assertThat(AuditLines.of("f", missing).problem().orElse(""))
                .startsWith("entry 5 does not follow");

        List<String> swapped = new ArrayList<>(LINES);
        swapped.set(3, LINES.get(4));
        assertThat(AuditLines.of("f", swapped).problem()).isPresent();

        assertThat(AuditLines.of("f", List.of("{}")).problem().orElse("")).contains("line 1");
        // made anew with right hashes, but on another chain
        assertThat(AuditLines.of("f", List.of(LINES.get(0), lines(2, "x").get(1))).problem())
                .isPresent();
    }

    @Test
    void aKeptFileAndAMemberMustBeOneChain() {
        AuditLines kept = AuditLines.of("kept", LINES.subList(0, 5));
        AuditLines live = AuditLines.of("live", LINES.subList(3, 8));

        AuditLines all = kept.with(live);
        assertThat(all.problem()).isEmpty();
        assertThat(all.lines()).hasSize(8);

        AuditLines other = AuditLines.of("other", lines(8, "x"));
        assertThat(kept.with(other).problem()).contains("entry 1 is not the same in both");
        AuditLines later = AuditLines.of("later", LINES.subList(6, 8));
        assertThat(kept.with(later).problem().orElse("")).contains("entry 7 does not follow");
    }

    @Test
    void aMemberIsReadPageByPage() throws IOException {
        List<String> asked = new ArrayList<>();
        URI member = URI.create("http://10.0.0.1:8848");
        AuditLines all =
                AuditReader.live(
                        member,
                        (base, call) -> {
                            String path =
                                    assertDoesNotThrow(
                                                    () ->
                                                            call.uri(
                                                                    new ServerAddress(
                                                                            base.toString(), "")))
                                            .toString();
                            asked.add(path);
                            int after =
                                    Integer.parseInt(path.replaceAll(".*after=(\\d+)&.*", "$1"));
                            int end = Math.min(LINES.size(), after + 3);
                            return new ServerReply(
                                    call,
                                    200,
                                    String.join("\n", LINES.subList(after, end)),
                                    Map.of());
                        });

        assertThat(all.lines()).hasSize(8);
        assertThat(asked).hasSize(4);
        assertThatThrownBy(
                        () ->
                                AuditReader.live(
                                        member,
                                        (base, call) -> new ServerReply(call, 404, "", Map.of())))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no audit");
    }

    private static List<String> lines(int count) {
        return lines(count, "");
    }

    private static List<String> lines(int count, String salt) {
        List<String> lines = new ArrayList<>();
        String previous = "0".repeat(64);
        for (int i = 1; i <= count; i++) {
            String text =
                    "{\"sequence\":%d,\"previous\":\"%s\",\"entry\":{\"n\":%d,\"salt\":\"%s\"}"
                            .formatted(i, previous, i, salt);
            previous = sha256(text);
            lines.add(text + ",\"hash\":\"" + previous + "\"}");
        }
        return lines;
    }

    private static String sha256(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            return HexFormat.of().formatHex(digest.digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
