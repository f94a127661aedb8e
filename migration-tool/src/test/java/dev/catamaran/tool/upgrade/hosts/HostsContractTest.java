package dev.catamaran.tool.upgrade.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.platform.FakePrograms;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fake ssh only looks the actions up in node.sh, whose functions {@link NodeScriptTest} runs.
 */
class HostsContractTest extends PlatformContract implements FakePrograms {
    private final Map<String, String> running = new HashMap<>();
    private final Map<String, String> data = new HashMap<>();

    @Override
    protected String describe(int count) {
        return "platform: hosts\nnacos2: nacos.tar.gz\n"
                + nodes(
                        count,
                        "{address: 'h#:8848', ssh: h#, home: /a, dir: /b, nacos2: /c, java: /d,"
                                + " user: nacos, unit: none, heap: 1g}");
    }

    @Override
    protected String companion() {
        return "h0:8858";
    }

    @Override
    protected void install() throws Exception {
        for (String address : file.addresses()) {
            running.put(address, OLD);
            data.put(address, RECORDS);
        }
        Files.write(
                Files.createDirectories(folder.resolve("nacos/target")).resolve("nacos-server.jar"),
                FakeContainer.jar("2.5.1"));
        assertThat(
                        new ProcessBuilder("tar", "-czf", "nacos.tar.gz", "nacos")
                                .directory(folder.toFile())
                                .start()
                                .waitFor())
                .isZero();
    }

    @Override
    public byte[] answer(List<String> command, String script) {
        String action = command.get(command.size() - 1).replaceFirst(".*' catamaran-", "");
        String address =
                action.endsWith("companion")
                        ? companion()
                        : command.get(command.size() - 2) + ":8848";
        Matcher body = Pattern.compile("(?s)\n    " + action + "\\)(.*?);;").matcher(script);
        assertThat(body.find()).as("node.sh has %s", action).isTrue();
        if (action.startsWith("stop-")) {
            running.remove(address);
        } else if (action.startsWith("start-")) {
            running.putIfAbsent(
                    address,
                    switch (action) {
                        case "start-nacos1", "start-old" -> OLD;
                        case "start-catamaran" -> CATAMARAN;
                        default -> TARGET;
                    });
        } else if (body.group(1).contains("upgrade home")) {
            assertThat(running).doesNotContainKey(address);
            data.merge(address, body.group(1), String::concat);
        } else if (action.equals("schema")) {
            assertThat(script).contains("'--to=2.5.1'\n");
        }
        return new byte[0];
    }

    @Override
    protected ProgramRunner programs() {
        return this;
    }

    @Override
    protected ServerControl open(PlatformContext context) {
        return new HostsPlatform(context);
    }

    @Override
    protected String running(String address) {
        return running.getOrDefault(address, "");
    }

    @Override
    protected String data(String address) {
        return data.get(address);
    }

    @Override
    protected void assertHandedBack() {
        assertThat(running).containsOnlyKeys(file.addresses());
    }
}
