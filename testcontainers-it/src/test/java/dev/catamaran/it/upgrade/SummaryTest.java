package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.Recordings.at;
import static dev.catamaran.it.upgrade.Recordings.list;
import static dev.catamaran.it.upgrade.Recordings.registered;
import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.history.instances.Lifetime.Holder;
import dev.catamaran.history.instances.Recording.Expiry;
import dev.catamaran.history.instances.Recording.Role;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummaryTest {

    @Test
    void theTimeForWhichAConsumerLackedInstancesIsSummed() {
        Recorder recorder = new Recorder();
        recorder.add(registered("a", Holder.HEARTBEATS, 0));
        recorder.add(registered("b", Holder.HEARTBEATS, 100));
        recorder.add(list(Role.CONSUMER, at(200), "a", "b"));
        recorder.add(list(Role.CONSUMER, at(201), "a!"));
        recorder.add(list(Role.CONSUMER, at(204), "a"));
        recorder.add(list(Role.CONSUMER, at(205), "a", "b"));

        assertThat(new Summary(recorder.snapshot(List.of())).missingMs(Role.CONSUMER))
                .isEqualTo(7_000);
    }

    @Test
    void anExpiryIsReadFromTheLogOfNacos() {
        String line =
                "2026-01-02 03:04:05,678 INFO [AUTO-DELETE-IP] service: DEFAULT_GROUP@@orders, ip:"
                        + " {\"instanceId\":\"x\",\"ip\":\"127.0.0.2\",\"port\":80,\"weight\":1.0}";

        Expiry expiry = NacosLogs.expiry("nacos", line).orElseThrow();

        assertThat(expiry.address()).isEqualTo("127.0.0.2:80");
        assertThat(NacosLogs.timeOfDay(expiry.time())).isEqualTo("03:04:05.678");
    }
}
