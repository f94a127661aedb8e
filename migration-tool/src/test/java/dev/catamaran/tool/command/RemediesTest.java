package dev.catamaran.tool.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Follows each command that the driver's messages name through the real command line. */
class RemediesTest {
    private static final Pattern COMMAND =
            Pattern.compile("(?<![\\w/.-])catamaran((?: [a-z][a-z0-9-]*)+)([^.;\"]*)");

    @Test
    void everyNamedVerbExistsAndTakesTheNamedOptions() throws IOException {
        List<MatchResult> named = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java/dev/catamaran/tool/upgrade"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String code =
                        Files.readString(file)
                                .replaceAll("(?m)^\\s*(/?\\*|//).*|\"\\s*\\+\\s*\"", "");
                COMMAND.matcher(code).results().forEach(named::add);
            }
        }
        CommandLine root = CatamaranTool.commandLine();

        assertThat(named)
                .hasSizeGreaterThan(20)
                .allSatisfy(
                        command -> {
                            CommandLine verb = root;
                            for (String word : command.group(1).strip().split(" ", -1)) {
                                verb = verb.getSubcommands().getOrDefault(word, verb);
                            }
                            assertThat(verb).as(command.group()).isNotSameAs(root);
                            List<String> options =
                                    Pattern.compile("--[a-z][\\w-]*")
                                            .matcher(command.group(2))
                                            .results()
                                            .map(MatchResult::group)
                                            .toList();
                            assertThat(verb.getCommandSpec().optionsMap().keySet())
                                    .as(command.group())
                                    .containsAll(options);
                        });
    }
}
