package dev.catamaran.tool.command.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.command.CatamaranTool;
import dev.catamaran.tool.command.common.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BridgeCommandTest {

    private final StringWriter err = new StringWriter();

    private int bridge(String arguments) {
        return CatamaranTool.commandLine()
                .setOut(new PrintWriter(new StringWriter()))
                .setErr(new PrintWriter(err))
                .execute(("bridge " + arguments).split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run --old 127.0.0.1:1 --new http://127.0.0.1:1/nacos|name the same server",
                "run --old 127.0.0.1:1,http://u:secret@127.0.0.1 --new 127.0.0.1:2|address 2 of"
                        + " --old",
                "run --old 127.0.0.1:1 --new 127.0.0.1:2 --only a//b|has an empty part",
                "run --old 127.0.0.1:1 --new 127.0.0.1:2 --rate 0|--rate is 0",
                "run --old 127.0.0.1:1 --new 127.0.0.1:2 --metrics 99999|--metrics 99999",
                "run --old 127.0.0.1:1 --new 127.0.0.1:2 --delete-configs|needs --configs",
                "run --old 127.0.0.1:1 --new 127.0.0.1:2 --new-user u|CATAMARAN_NEW_PASSWORD",
                "report --old 127.0.0.1:1 --new 127.0.0.1:2 --html pom.xml|cannot be written",
                "finish --old 127.0.0.1:1 --new 127.0.0.1:2 --quiet-for=-1|0 or more seconds"
            })
    void wrongUsageIsNamed(String arguments, String message) {
        assertThat(bridge(arguments)).isEqualTo(2);
        assertThat(err.toString()).contains(message).doesNotContain("secret");
    }

    @Test
    void clustersThatDoNotAnswerAreRefused() throws IOException {
        int port;
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = closed.getLocalPort();
        }

        assertThat(bridge("run --old 127.0.0.1:%d --new 127.0.0.1:%d/other".formatted(port, port)))
                .isEqualTo(ExitCodes.REFUSED);
        assertThat(err.toString()).contains("Check --old", "Check --new", "Nothing was changed");
    }
}
