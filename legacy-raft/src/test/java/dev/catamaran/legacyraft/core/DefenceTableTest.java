package dev.catamaran.legacyraft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The table of defences has a row for each defect, and names every {@link Defence}. */
class DefenceTableTest {

    private static final Path PAGE = Path.of("../docs/members/legacy-raft-defences.md");
    private static final Pattern ROW = Pattern.compile("^\\| (D\\d+) \\|.*$");
    private static final Pattern NAME = Pattern.compile("`([A-Z]+(?:_[A-Z]+)*)`");

    /** One row of the table. */
    private record Row(String defect, List<String> defences) {}

    @Test
    void everyDefectHasARowWithADefence() throws IOException {
        List<Row> rows = rows();
        assertThat(rows.stream().map(Row::defect))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(1, 19).mapToObj(n -> "D" + n).toList());
        assertThat(rows).allSatisfy(row -> assertThat(row.defences()).isNotEmpty());
        TreeSet<String> named = new TreeSet<>();
        rows.forEach(row -> named.addAll(row.defences()));
        assertThat(named)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Defence.values()).map(Defence::name).toList());
    }

    private static List<Row> rows() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .map(ROW::matcher)
                .filter(row -> row.matches())
                .map(
                        row ->
                                new Row(
                                        row.group(1),
                                        NAME.matcher(row.group())
                                                .results()
                                                .map(name -> name.group(1))
                                                .toList()))
                .toList();
    }
}
