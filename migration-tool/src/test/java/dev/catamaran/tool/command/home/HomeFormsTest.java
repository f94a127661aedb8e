package dev.catamaran.tool.command.home;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.home.GoldenHomes;
import dev.catamaran.tool.home.HomeCopy;
import dev.catamaran.tool.home.TypedPath;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Homes in the states and under the names in which operators bring them. */
class HomeFormsTest {

    @TempDir Path folder;

    private StringWriter said = new StringWriter();

    private int run(Object... args) {
        said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        return CatamaranTool.commandLine()
                .setOut(out)
                .setErr(out)
                .execute(Stream.of(args).map(Object::toString).toArray(String[]::new));
    }

    /** The files of a node of a two-node Nacos 2.1.2 with default settings, after a shutdown. */
    private Path homeOf212() throws IOException {
        return GoldenHomes.unpacked("2.1.2", folder);
    }

    @Test
    void theDefaultHomeOf212IsReadFromItsGroups() throws IOException {
        assertThat(run("export", "--from", homeOf212())).isZero();

        assertThat(said.toString()).contains("\"services\":4", "\"instances\":5");
    }

    @Test
    void anEmptyStackIsNotChosenBesideAFullOne() throws IOException {
        Path home = homeOf212();
        Files.writeString(home.resolve("data/upgrade.state"), "upgraded=false\n");

        assertThat(run("inspect", "--records", home)).isZero();
        assertThat(said.toString()).contains("1.x store, which is empty", "\"ip\":\"127.0.9.6\"");
        assertThat(run("export", "--from", home)).isZero();
        assertThat(said.toString()).contains("\"instances\":5");
    }

    @Test
    void whereBothStacksMayHaveAnsweredTheOperatorChooses() throws IOException {
        Path home = homeOf212();
        HomeCopy.remove(Files.createDirectories(home.resolve("data/naming")));
        Path old = GoldenHomes.unpacked("1.4.2", folder).resolve("data/naming");
        Files.move(old, home.resolve("data/naming"));
        Path file = folder.resolve("export");

        assertThat(run("export", "--from", home)).isEqualTo(ExitCodes.REFUSED);
        assertThat(run("inspect", "--export", file, home)).isEqualTo(ExitCodes.REFUSED);
        assertThat(said.toString()).contains("--stack legacy|jraft");
        assertThat(run("inspect", "--stack", "jraft", "--export", file, home)).isZero();
        assertThat(file).content().contains("\"instances\":5");
    }

    @Test
    void aHomeWithASnapshotIsWholeHoweverItsPathIsTyped() throws IOException {
        Path home = homeOf212();
        Path other = Files.createDirectories(folder.resolve("other"));
        Path link = Files.createSymbolicLink(other.resolve("link"), home);
        Path relative = Path.of("").toAbsolutePath().relativize(home);

        for (String typed : List.of(home + "/.", link + "/", link + "/../2.1.2", "./" + relative)) {
            assertThat(run("inspect", typed)).as("%s%n%s", typed, said).isZero();
            assertThat(TypedPath.real(TypedPath.of(typed))).isEqualTo(home.toRealPath());
        }
        assertThat(TypedPath.of(link + "/../new/file").normalize())
                .isEqualTo(folder.toRealPath().resolve("new/file"));
        assertThat(TypedPath.of("~/a")).isEqualTo(Path.of(System.getProperty("user.home"), "a"));
    }

    @Test
    void recordsBehindALinkAreNotLeftOut() throws IOException {
        Path data = Files.createDirectories(folder.resolve("home/data/naming")).resolve("data");
        Files.createSymbolicLink(
                data, GoldenHomes.unpacked("1.4.2", folder).resolve("data/naming/data"));

        assertThat(run("export", "--from", folder.resolve("home"))).isZero();
        assertThat(said.toString()).contains("\"instances\":20");
        // without a raft group or a term, these are the files of a standalone 1.4
        assertThat(run("inspect", folder.resolve("home"))).isZero();
        assertThat(said.toString()).contains("standalone 1.4");
    }

    @Test
    void anUnreadableInstanceIsNamedAndItsNeighboursAreExported() throws IOException {
        Path records = Files.createDirectories(folder.resolve("home/data/naming/data/public"));
        Path withGroup = GoldenHomes.unpacked("1.4.2", folder);
        String key = "com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@emoji";
        String datum =
                """
                {"key":"%s","timestamp":1,"value":{"instanceList":[
                {"ip":"127.0.0.1","port":81,"ephemeral":false},
                {"ip":"127.0.0.2","port":82,"ephemeral":false,"metadata":{"a":"\\ud83d"}}]}}
                """
                        .formatted(key);
        Files.writeString(records.resolve(key), datum);
        Files.writeString(withGroup.resolve("data/naming/data/public").resolve(key), datum);

        for (Path home : List.of(folder.resolve("home"), withGroup)) {
            assertThat(run("export", "--from", home)).as("%s", said).isEqualTo(ExitCodes.FAILED);
            assertThat(said.toString()).contains("\"port\":81", "instance 127.0.0.2:82");
        }
    }
}
