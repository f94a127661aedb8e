package dev.catamaran.it.upgrade;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** What systemd knows about the Nacos units of the hosts, whatever the driver reports. */
record NacosUnits(Hosts hosts) {
    private static final String NAME = "nacos(2|-[\\d.]+)?\\.service";

    List<String> enabled(int host) throws IOException {
        return hosts.on(host, "systemctl list-unit-files --state=enabled --no-legend")
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(unit -> unit.matches(NAME))
                .toList();
    }

    /** Includes the starts that systemd made by itself. */
    int startsSince(long time) throws IOException {
        return times(time, "JOB_TYPE=start JOB_RESULT=done JOB_RESULT=failed").size();
    }

    long firstStopSince(long time) throws IOException {
        return times(time, "JOB_TYPE=stop JOB_TYPE=restart").stream()
                .min(Long::compare)
                .orElseThrow(() -> new IOException("no Nacos unit was stopped"));
    }

    private List<Long> times(long since, String matches) throws IOException {
        List<Long> times = new ArrayList<>();
        for (int host : Hosts.NUMBERS) {
            hosts.on(host, "journalctl -q -o json --since=@" + since / 1000 + " " + matches)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .filter(entry -> entry.path("UNIT").asString("").matches(NAME))
                    .map(entry -> entry.path("__REALTIME_TIMESTAMP").asString())
                    .forEach(micros -> times.add(Long.parseLong(micros) / 1000));
        }
        return times;
    }
}
