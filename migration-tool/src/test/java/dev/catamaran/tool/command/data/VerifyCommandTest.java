package dev.catamaran.tool.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.command.WrongInputTest;
import dev.catamaran.tool.command.WrongInputTest.Answer;
import dev.catamaran.tool.command.common.ExitCodes;
import dev.catamaran.tool.home.GoldenHomes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class VerifyCommandTest {

    @TempDir Path folder;

    @Test
    void aScriptIsToldOfARefusalToo() throws Exception {
        String lossy = GoldenHomes.unpacked("1.3.2", folder).toString();
        StringWriter out = new StringWriter();

        int exit =
                CatamaranTool.commandLine()
                        .setOut(new PrintWriter(out))
                        .setErr(new PrintWriter(new StringWriter()))
                        .execute("verify", "--json", lossy, lossy);

        assertThat(exit).isEqualTo(ExitCodes.REFUSED);
        assertThat(JsonMapper.shared().readTree(out.toString()).path("refused").asString())
                .contains("catamaran export --from-live URL");
        Answer people = WrongInputTest.run(List.of("verify", lossy, lossy));
        assertThat(people.text()).startsWith("refused: ").doesNotContain("{");
    }
}
