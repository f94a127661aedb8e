package dev.catamaran.tool.upgrade.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.catamaran.tool.model.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** A damaged upgrade file is read, or refused with a message that names the file. */
class UpgradeFileFuzzTest {
    private static final String HOSTS =
            """
            platform: hosts
            nacos2: nacos-server-2.5.1.tar.gz
            ssh-config: config
            on-harm: undo
            companion: 10.0.0.1:8858
            nodes:
            """
                    + node(1)
                    + node(2)
                    + node(3);

    private static final List<String> FRAGMENTS =
            List.of(
                    "",
                    "~",
                    "[]",
                    "{}",
                    "[[]]",
                    "[{}]",
                    "\"\"",
                    "'",
                    "\"\\U99999999\"",
                    "\"\\x\"",
                    "\"\\0\"",
                    "&a [*a]",
                    "&a {a: *a}",
                    "*a",
                    "!!binary x",
                    "!!java.io.File x",
                    "!<%zz> x",
                    "? [a]",
                    "|99999999999",
                    "---",
                    "%YAML 99999999999.1",
                    "\t",
                    "\r",
                    "\u0085",
                    "\u2028",
                    "\0",
                    "\ud83d",
                    "-1",
                    "99999999999999999999s",
                    "999999g",
                    "[::1",
                    "a:99999999999",
                    "{host}",
                    "%s",
                    "[".repeat(2_000),
                    "/a".repeat(2_000),
                    "a.".repeat(2_000) + "a:8848");

    private final List<String> files = new ArrayList<>(List.of(HOSTS));

    UpgradeFileFuzzTest() throws IOException {
        List<Member> members =
                List.of(
                        new Member("10.0.0.1", 8848),
                        new Member("10.0.0.2", 8848),
                        new Member("10.0.0.3", 8848));
        for (Example example : Example.values()) {
            files.add(example.text(members, "/nacos").replaceAll("(?m)^ *#.*\n", ""));
        }
    }

    private static String node(int number) {
        return """
        - address: 10.0.0.%d:8848
          ssh: root@host
          home: /opt/nacos
          user: nacos
          unit: nacos.service
          java: /usr/bin/java
          dir: /opt/catamaran
          nacos2: /opt/nacos2
          heap: 2g
        """
                .formatted(number);
    }

    @Property(seed = "1", shrinking = ShrinkingMode.OFF)
    void aDamagedFileIsReadOrRefused(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 2; round++) {
            String text = mutate(files.get(random.nextInt(files.size())), random);
            Throwable thrown = catchThrowable(() -> UpgradeFileReader.parse("u.yaml", text));
            if (thrown != null) {
                assertThat(thrown)
                        .as(text)
                        .isInstanceOf(InvalidFileException.class)
                        .hasMessageStartingWith("u.yaml ");
            }
        }
    }

    private static String mutate(String valid, SplittableRandom random) {
        List<String> lines = new ArrayList<>(valid.lines().toList());
        int at = random.nextInt(lines.size());
        String line = lines.get(at);
        String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
        int column = random.nextInt(line.length() + 1);
        switch (random.nextInt(8)) {
            case 0 -> lines.remove(at);
            case 1 -> lines.add(random.nextInt(lines.size()), line);
            case 2 -> lines.add(random.nextBoolean() ? 0 : at, fragment);
            case 3 -> lines.set(at, line.substring(0, column) + fragment + line.substring(column));
            case 4 -> {
                return String.join("\n", lines.subList(0, at))
                        + "\n"
                        + line.substring(0, column)
                        + fragment;
            }
            default -> lines.set(at, line.substring(0, line.indexOf(':') + 1) + " " + fragment);
        }
        return String.join("\n", lines);
    }

    @Property(tries = 1)
    void theUndamagedFilesAreRead() throws InvalidFileException {
        for (String file : files) {
            assertThat(UpgradeFileReader.parse("u.yaml", file).nodes()).hasSize(3);
        }
    }
}
