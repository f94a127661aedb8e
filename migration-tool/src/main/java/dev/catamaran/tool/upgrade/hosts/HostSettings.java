package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.traffic.ScriptedSettings;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Changes the settings of running servers with {@code live-settings.sh}. */
final class HostSettings extends ScriptedSettings {

    private final Function<String, RemoteHost> hosts;

    HostSettings(Function<String, RemoteHost> hosts) {
        this.hosts = hosts;
    }

    @Override
    protected String run(String address, List<String> arguments, String input)
            throws IOException, InterruptedException {
        List<String> action =
                Stream.concat(Stream.of("beside-server"), arguments.stream()).toList();
        return hosts.apply(address)
                .ask(action, out -> out.write(input.getBytes(UTF_8)))
                .outOrFail("");
    }

    @Override
    public void removeWarmup(String address) throws IOException, InterruptedException {
        hosts.apply(address).ask("remove-warmup").outOrFail("");
    }
}
