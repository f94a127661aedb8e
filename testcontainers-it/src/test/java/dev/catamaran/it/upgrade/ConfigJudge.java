package dev.catamaran.it.upgrade;

import static java.util.stream.Collectors.groupingBy;

import dev.catamaran.history.instances.Recording;
import dev.catamaran.history.instances.Recording.Span;
import dev.catamaran.it.upgrade.ConfigRecording.Config;
import dev.catamaran.it.upgrade.ConfigRecording.Publish;
import dev.catamaran.it.upgrade.ConfigRecording.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies the rules C1 to C4 of {@code docs/how-to/test-the-whole-upgrade.md}. Pure. */
final class ConfigJudge {

    static final long DELIVERY_MS = 5_000;

    /** Nacos sends the notice of a change after it has acknowledged the change. */
    private static final long BEFORE_NACOS_STOP_MS = 2_000;

    /** When a listener first had the value of a publish, or a later one. */
    private record Delivery(String listener, Publish publish, long time) {

        @Override
        public String toString() {
            return "%s rule C2: %s got %s of %s, published by %s, at %s"
                    .formatted(
                            NacosLogs.timeOfDay(publish.call().to()),
                            listener,
                            publish.config().value(publish.number()),
                            publish.config().dataId(),
                            publish.publisher(),
                            NacosLogs.timeOfDay(time));
        }
    }

    private final ConfigRecording configs;
    private final Recording run;
    private final List<Delivery> deliveries = new ArrayList<>();

    ConfigJudge(ConfigRecording configs, Recording run) {
        this.configs = configs;
        this.run = run;
        configs.listeners().forEach(this::addDeliveries);
    }

    private void addDeliveries(String listener, long since) {
        String ip =
                configs.reads().stream()
                        .filter(read -> read.observer().equals(listener))
                        .findFirst()
                        .orElseThrow()
                        .ip();
        Map<Config, List<Sighting>> events =
                configs.events().stream()
                        .filter(event -> event.observer().equals(listener))
                        .collect(groupingBy(Sighting::config));
        for (Publish publish : configs.publishes()) {
            if (publish.isAcknowledged()
                    && publish.call().from() >= since
                    && publish.config().reaches(ip)
                    && deadline(publish) <= configs.end()) {
                long time =
                        events.getOrDefault(publish.config(), List.of()).stream()
                                .filter(event -> event.number() >= publish.number())
                                .mapToLong(Sighting::time)
                                .min()
                                .orElse(Recording.NEVER);
                deliveries.add(new Delivery(listener, publish, time));
            }
        }
    }

    private static long deadline(Publish publish) {
        return publish.call().to() + DELIVERY_MS;
    }

    /** Every broken rule, oldest first. */
    List<String> violations() {
        List<String> all = new ArrayList<>();
        wrongValues()
                .map(
                        one ->
                                "%s rule %s: %s at %s got \"%s\" for %s"
                                        .formatted(
                                                NacosLogs.timeOfDay(one.time()),
                                                isOtherKind(one) ? "C3" : "C1",
                                                one.observer(),
                                                one.ip(),
                                                one.content(),
                                                one.config().dataId()))
                .forEach(all::add);
        late().filter(one -> !isAtNacosStop(one)).map(Delivery::toString).forEach(all::add);
        byPublisher()
                .forEach(
                        (publisher, publishes) -> {
                            for (Span quiet : run.quiets()) {
                                if (publishes.get(0).call().from() <= quiet.to()
                                        && publishes.stream()
                                                .noneMatch(
                                                        one -> quiet.contains(one.call().to()))) {
                                    all.add(
                                            "%s rule C4: %s could not publish in a quiet period"
                                                    .formatted(
                                                            NacosLogs.timeOfDay(quiet.from()),
                                                            publisher));
                                }
                            }
                        });
        return all.stream().sorted().toList();
    }

    private Stream<Sighting> wrongValues() {
        return Stream.concat(configs.reads().stream(), configs.events().stream())
                .filter(one -> one.number() < 0);
    }

    private static boolean isOtherKind(Sighting sighting) {
        return sighting.content().matches("(beta|release) \\d+");
    }

    private Stream<Delivery> late() {
        return deliveries.stream().filter(one -> one.time() > deadline(one.publish()));
    }

    private boolean isAtNacosStop(Delivery delivery) {
        Span call = delivery.publish().call();
        return run.tenures().stream()
                .anyMatch(
                        tenure ->
                                tenure.role().isNacos()
                                        && tenure.stopping()
                                                .overlaps(
                                                        call.from(),
                                                        call.to() + BEFORE_NACOS_STOP_MS));
    }

    private Map<String, List<Publish>> byPublisher() {
        return new TreeMap<>(configs.publishes().stream().collect(groupingBy(Publish::publisher)));
    }
}
