package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.file.Hosts;
import dev.catamaran.tool.upgrade.process.CommandProcess.Input;
import dev.catamaran.tool.upgrade.process.CommandProcess.Output;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.process.Ssh;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.catamaran.tool.upgrade.traffic.ScriptedSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One action of the host scripts, ready to be started on its host. The scripts and their variables
 * travel on standard input, so no login shell reads an operator's text.
 */
record HostAction(List<String> command, Input script) {

    /** The scripts of each layout, which every poll sends. */
    private static final Map<String, String> SCRIPTS = new ConcurrentHashMap<>();

    static HostAction of(
            Ssh ssh, String destination, Map<String, String> variables, List<String> action) {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(variables)
                .forEach((name, value) -> text.append(name + "=" + Bash.quoted(value) + "\n"));
        text.append("set -- " + Bash.line(action) + "\n");
        String layout = variables.getOrDefault("layout", Hosts.IN_PLACE);
        text.append(SCRIPTS.computeIfAbsent(layout, HostAction::scripts));
        byte[] script = text.toString().getBytes(UTF_8);
        // dd reads no byte beyond the script
        String remote =
                "bash -c 'eval \"$(dd bs=%d count=1 iflag=fullblock 2>/dev/null)\"' catamaran-%s"
                        .formatted(script.length, action.get(0));
        return new HostAction(
                ssh.command(destination, remote), ssh.input(destination, out -> out.write(script)));
    }

    /** The functions of all actions, and the call of the one that the arguments name. */
    static String scripts(String layout) {
        return Stream.of(
                        "node",
                        "processes",
                        "units",
                        "facts",
                        "prepare",
                        "servers",
                        "member",
                        "logs",
                        "release-files",
                        "live-settings",
                        "cleanup",
                        layout)
                .map(name -> Resources.text("hosts/" + name + ".sh"))
                .collect(Collectors.joining("", ScriptedSettings.SCRIPT, "main \"$@\"\n"));
    }

    /** The script, followed by the action's own input. */
    Input followedBy(Input rest) {
        return out -> {
            script.writeTo(out);
            rest.writeTo(out);
        };
    }

    Output run(ProgramRunner programs, Input input, Duration limit)
            throws IOException, InterruptedException {
        return programs.askWithin(command, followedBy(input), limit);
    }
}
