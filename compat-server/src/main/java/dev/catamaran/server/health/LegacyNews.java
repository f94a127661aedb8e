package dev.catamaran.server.health;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.judgement.Stack;
import dev.catamaran.registry.records.InstanceKey;
import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.health.StatusForm.News;
import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.time.Steady;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Exchanges the health of instances as Nacos 1.x does, outside the raft (spec: legacy-raft 7.5):
 * the owner of a service tells the other servers that its checksum has changed, and they ask it.
 * Idle while no Nacos 1.x server is a member, and from JRAFT on.
 */
public final class LegacyNews {
    /** Where the news arrive. */
    public static final String PATH = "/nacos/v1/ns/service/status";

    private static final String STATUSES = "/nacos/v1/ns/instance/statuses?key=";
    private static final long PERIOD_SECONDS = 5;

    /** In every so many rounds all is told, for a server that was restarted. */
    private static final int ROUNDS_UNTIL_ALL = 12;

    /** Services that are asked for after one message; the rest is told again. */
    private static final int MOST_ASKED = 200;

    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final String JSON = "application/json";
    private static final byte[] NO_BODY = {};

    private final MemberClient client;
    private final Supplier<Optional<CheckDuty>> duties;
    private final Supplier<Set<String>> servers;
    private final Function<Predicate<ServiceKey>, List<ServiceEntry>> services;
    private final HealthOverlay overlay;
    private final Map<ServiceKey, String> heard = new ConcurrentHashMap<>();
    private final AtomicBoolean tellAll = new AtomicBoolean();
    private SortedMap<ServiceKey, String> told = new TreeMap<>();
    private Set<String> toldServers = Set.of();
    private int rounds;

    /**
     * News; call {@link #start}.
     *
     * @param duties as for {@link HealthChecks}
     * @param servers the other servers that exchange health in this way now
     * @param services the matching services as clients see them, ephemeral instances included
     * @param overlay takes the health that the others report
     */
    public LegacyNews(
            MemberClient client,
            Supplier<Optional<CheckDuty>> duties,
            Supplier<Set<String>> servers,
            Function<Predicate<ServiceKey>, List<ServiceEntry>> services,
            HealthOverlay overlay) {
        this.client = client;
        this.duties = duties;
        this.servers = servers;
        this.services = services;
        this.overlay = overlay;
    }

    /** Tells at an interval from now on; {@code timer} is the caller's. */
    public void start(ScheduledExecutorService timer) {
        timer.scheduleWithFixedDelay(
                Steady.work("health-news", this::tell),
                PERIOD_SECONDS,
                PERIOD_SECONDS,
                TimeUnit.SECONDS);
    }

    private Optional<CheckDuty> duty() {
        return duties.get().filter(duty -> duty.primary() == Stack.LEGACY);
    }

    void tell() {
        Set<String> others = servers.get();
        Optional<CheckDuty> duty = others.isEmpty() ? Optional.empty() : duty();
        if (duty.isEmpty()) {
            told = new TreeMap<>();
            return;
        }
        SortedMap<ServiceKey, String> now = new TreeMap<>();
        for (ServiceEntry entry :
                services.apply(key -> duty.get().owner(key.grouped()).equals(duty.get().self()))) {
            if (!entry.instances().isEmpty()) {
                now.put(entry.key(), Integer.toHexString(statuses(Optional.of(entry)).hashCode()));
            }
        }
        SortedMap<ServiceKey, String> news = new TreeMap<>(now);
        boolean missed = tellAll.getAndSet(false);
        if (rounds++ % ROUNDS_UNTIL_ALL != 0 && others.equals(toldServers) && !missed) {
            news.entrySet().removeAll(told.entrySet());
        }
        told = now;
        toldServers = others;
        for (byte[] body : StatusForm.encode(new News(duty.get().self(), news))) {
            others.forEach(server -> send(server, body));
        }
    }

    private void send(String server, byte[] body) {
        client.send("POST", server, PATH, JSON, body, LIMIT)
                .whenComplete(
                        (answer, failure) -> {
                            if (answer == null || !answer.text().equals("ok")) {
                                tellAll.set(true);
                            }
                        });
    }

    /** The answer to a server that asks for the health of a service. */
    public static String statuses(Optional<ServiceEntry> entry) {
        return StatusForm.statuses(entry);
    }

    /**
     * Takes the news of a server, and asks it for what has changed.
     *
     * @return whether they were news
     */
    public boolean hear(byte[] body) {
        Optional<News> news = StatusForm.decode(body);
        Optional<CheckDuty> duty = duty();
        if (news.isEmpty() || duty.isEmpty() || !servers.get().contains(news.get().sender())) {
            return false;
        }
        news.get().checksums().entrySet().stream()
                .filter(one -> !one.getValue().equals(heard.get(one.getKey())))
                .filter(one -> duty.get().table().entry(one.getKey()).isPresent())
                .limit(MOST_ASKED)
                .forEach(one -> ask(news.get().sender(), one.getKey(), one.getValue()));
        return true;
    }

    private void ask(String server, ServiceKey service, String checksum) {
        String key = URLEncoder.encode(service.text(), UTF_8);
        client.send("GET", server, STATUSES + key, JSON, NO_BODY, LIMIT)
                .thenAccept(
                        answer -> {
                            if (answer.status() == 200
                                    && note(service, StatusForm.readStatuses(answer.body()))) {
                                heard.put(service, checksum);
                            }
                        });
    }

    /** Nothing is concluded from an instance that is not named: it may be a moment old. */
    private boolean note(ServiceKey service, Map<String, Boolean> healthy) {
        Optional<ServiceEntry> entry = duty().flatMap(duty -> duty.table().entry(service));
        for (InstanceKey key : entry.map(known -> known.instances().keySet()).orElse(Set.of())) {
            Boolean said = healthy.get(key.address());
            if (said != null) {
                overlay.put(key, said);
            }
        }
        return entry.isPresent();
    }
}
