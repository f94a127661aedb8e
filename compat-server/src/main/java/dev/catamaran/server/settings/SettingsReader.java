package dev.catamaran.server.settings;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.registry.settings.SavedText;
import dev.catamaran.server.auth.AuthSettings;
import dev.catamaran.server.client.Ipv4Network;
import dev.catamaran.server.health.CheckReach;
import dev.catamaran.server.member.ListSource;
import dev.catamaran.server.member.MemberListText;
import dev.catamaran.server.member.MemberPlan;
import dev.catamaran.server.member.lookup.AwaitedFile;
import dev.catamaran.server.member.lookup.CachedList;
import dev.catamaran.server.member.lookup.DnsList;
import dev.catamaran.server.member.lookup.DnsSeededList;
import dev.catamaran.server.member.lookup.ListFile;
import dev.catamaran.server.member.lookup.ListLocation;
import dev.catamaran.server.member.lookup.Lookups;
import dev.catamaran.server.relay.RelaySettings;
import dev.catamaran.server.settings.ServerSettings.Identity;
import dev.catamaran.server.settings.SettingFormats.Address;
import dev.catamaran.server.settings.SettingSources.Gathered;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.stack.jraft.RaftAccess;
import dev.catamaran.server.stack.jraft.RaftAccess.KeyFile;
import dev.catamaran.server.stack.legacy.RulesChoice;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Turns raw settings into {@link ServerSettings}, or into the list of everything wrong. */
public final class SettingsReader {

    /**
     * The Java client waits 50 s for a naming call over HTTP, and tries three times. That outlasts
     * the replacement of the last 1.x server, also if its pod is slow to return.
     */
    private static final Duration LONG_WRITE_HOLD = Duration.ofSeconds(40);

    /** How reading ended. */
    public sealed interface Reading {

        /** All settings are usable. */
        record Usable(ServerSettings settings) implements Reading {}

        /** At least one is not; every problem is named. */
        record Unusable(List<String> problems) implements Reading {}
    }

    private final Gathered gathered;
    private final Optional<Path> jobToken;
    private final List<String> problems;

    private SettingsReader(Gathered gathered, Optional<Path> jobToken) {
        this.jobToken = jobToken;
        this.gathered = gathered;
        this.problems = gathered.problems();
    }

    /** Reads all sources; see {@link SettingSources#gather}. */
    public static Reading read(
            Map<SettingKey, Raw> commandLine,
            Map<String, String> set,
            Map<String, String> properties,
            Map<String, String> environment) {
        try {
            return new SettingsReader(
                            SettingSources.gather(commandLine, set, properties, environment),
                            JobToken.path(environment)
                                    .map(Path::of)
                                    .filter(file -> !Files.notExists(file)))
                    .settings();
        } catch (java.nio.file.InvalidPathException e) {
            return new Reading.Unusable(
                    List.of(
                            "'"
                                    + e.getInput()
                                    + "' cannot be a path here ("
                                    + e.getReason()
                                    + "); if it has letters beyond ASCII, set a UTF-8 locale:"
                                    + " LC_ALL=C.UTF-8"));
        }
    }

    private Reading settings() {
        Path home = withoutParentSteps(Path.of(text(SettingKey.HOME)).toAbsolutePath());
        Address address = address();
        Optional<ListSource> listSource = listSource(home, address);
        List<String> members = members(listSource, home, address);
        RaftAccess raftAccess = raftAccess();
        String upgradePolicy = choice(SettingKey.UPGRADE_POLICY, "auto", "operator");
        String downgradePolicy = choice(SettingKey.DOWNGRADE_POLICY, "auto", "operator", "never");
        MemberPlan plan =
                new MemberPlan(
                        address.text(),
                        named(),
                        choice(SettingKey.JOIN, "yes", "no").equals("yes"),
                        raftAccess.tls().isPresent(),
                        upgradePolicy + "/" + downgradePolicy);
        problems.addAll(plan.problems(members));
        NacosSettings nacos = gathered.nacos();
        nacos.refuseTls();
        Optional<Identity> identity = identity();
        if (members.size() > 1
                && identity.filter(set -> !set.value().matches("[ -~]*")).isPresent()) {
            problems.add(
                    SettingKey.IDENTITY_VALUE.key()
                            + " has characters beyond ASCII, which do not survive an HTTP header;"
                            + " choose another value on all servers");
        }
        RelaySettings relay = relay(nacos.contextPath(), members);
        Duration writeHold = duration(SettingKey.WRITE_HOLD);
        ServerSettings settings =
                new ServerSettings(
                        home,
                        address.host(),
                        address.port(),
                        choice(SettingKey.LISTEN, "address", "all").equals("all"),
                        members,
                        plan,
                        listSource,
                        duration(SettingKey.LEGACY_LEADER_TIMEOUT),
                        duration(SettingKey.LEGACY_BEAT_INTERVAL),
                        legacyRules(),
                        duration(SettingKey.JRAFT_ELECTION_TIMEOUT),
                        raftAccess,
                        writeHold,
                        gathered.raw(SettingKey.WRITE_HOLD).isPresent()
                                ? writeHold
                                : LONG_WRITE_HOLD,
                        duration(SettingKey.FENCE_LIMIT),
                        duration(SettingKey.FULL_PASS_INTERVAL),
                        duration(SettingKey.REPORT_INTERVAL),
                        healthChecks(address),
                        pushNetworks(),
                        nacos.expiresInstances(),
                        nacos.listsPrometheusTargets(),
                        choice(SettingKey.EMPTY_SERVICES, "keep", "remove").equals("remove"),
                        choice(SettingKey.CONFIG_GROUP, "keep", "give-up").equals("give-up"),
                        identity,
                        upgradePolicy,
                        downgradePolicy,
                        targetVersion(),
                        relay,
                        withJobToken(
                                nacos.auth(
                                        identity.isPresent(),
                                        members.size() > 1 || !relay.companions().isEmpty(),
                                        adminToken())),
                        nacos.ignoredKeys());
        if (settings.legacyLeaderTimeout().compareTo(settings.legacyBeatInterval()) <= 0) {
            problems.add(
                    SettingKey.LEGACY_LEADER_TIMEOUT.key()
                            + " must be longer than "
                            + SettingKey.LEGACY_BEAT_INTERVAL.key());
        }
        if (settings.joins()
                && settings.realServers().isEmpty()
                && (plan.named().isEmpty() || members.size() == 1)) {
            problems.add(
                    SettingKey.JOIN.key()
                            + " = 'yes' needs Nacos servers to join: name the members that run"
                            + " Catamaran in "
                            + SettingKey.PLANNED.key()
                            + "; the others of the list are Nacos servers");
        }
        return problems.isEmpty()
                ? new Reading.Usable(settings)
                : new Reading.Unusable(List.copyOf(problems));
    }

    /** A member that only this machine can reach is a trial: it disturbs nobody outside of it. */
    private CheckReach healthChecks(Address self) {
        return switch (choice(SettingKey.HEALTH_CHECKS, "auto", "all", "off")) {
            case "all" -> CheckReach.ALL;
            case "off" -> CheckReach.NONE;
            default -> CheckReach.isLoopback(self.host()) ? CheckReach.LOOPBACK : CheckReach.ALL;
        };
    }

    private RelaySettings relay(String contextPath, List<String> members) {
        List<URI> companions = new ArrayList<>();
        String key = SettingKey.CONFIG_UPSTREAM.key();
        for (String text : text(SettingKey.CONFIG_UPSTREAM).split(",", -1)) {
            if (text.isBlank()) {
                continue;
            }
            Optional<URI> url = SettingFormats.serverUrl(text.strip(), contextPath);
            if (url.isEmpty()) {
                // the value is not quoted, because a wrong URL may hold a password
                problems.add(
                        key
                                + ": entry "
                                + (companions.size() + 1)
                                + " is not "
                                + SettingKey.CONFIG_UPSTREAM.form()
                                + ", without user, password or query");
                break;
            }
            if (members.contains(url.get().getAuthority())) {
                problems.add(
                        key
                                + " names "
                                + url.get().getAuthority()
                                + ", which is in the member list; name companions only, Nacos"
                                + " members are found by themselves");
            }
            companions.add(url.get());
        }
        return new RelaySettings(contextPath, companions);
    }

    /** To the operating system, {@code link/..} is the parent of the link's target. */
    private static Path withoutParentSteps(Path typed) {
        Path path = typed.resolve(".");
        for (Path head = path; head != null; head = head.getParent()) {
            if (head.endsWith("..") && Files.isDirectory(head)) {
                try {
                    Path rest = path.subpath(head.getNameCount(), path.getNameCount());
                    return head.toRealPath().resolve(rest).normalize();
                } catch (IOException unreadable) {
                    // the start checks report a home that cannot be read
                }
            }
        }
        return path.normalize();
    }

    private Optional<String> adminToken() {
        String file = text(SettingKey.ADMIN_TOKEN_FILE);
        return file.isEmpty()
                ? Optional.empty()
                : readToken(file, SettingKey.ADMIN_TOKEN_FILE.key() + " = '" + file + "'");
    }

    private AuthSettings withJobToken(AuthSettings own) {
        return jobToken.filter(any -> own.adminToken().isEmpty())
                .flatMap(file -> readToken(file.toString(), file.toString()))
                .map(own::withJobToken)
                .orElse(own);
    }

    private Optional<String> readToken(String file, String setting) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            String token = SavedText.strip(SavedText.decode(in.readNBytes(16_384)));
            if (token.matches(JobToken.PATTERN)) {
                return Optional.of(token);
            }
            problems.add(
                    setting
                            + " does not hold one token of 16 to 1024 ASCII characters without"
                            + " spaces; make one with: openssl rand -hex 32");
        } catch (IOException | java.nio.file.InvalidPathException e) {
            problems.add(
                    setting
                            + " cannot be read ("
                            + e.getClass().getSimpleName()
                            + "); name a file that this user may read");
        }
        return Optional.empty();
    }

    private List<Ipv4Network> pushNetworks() {
        List<Ipv4Network> networks = new ArrayList<>();
        for (String text : text(SettingKey.PUSH_NETWORKS).split(",", -1)) {
            if (!text.isBlank()) {
                Ipv4Network.parse(text.strip())
                        .ifPresentOrElse(
                                networks::add, () -> bad(SettingKey.PUSH_NETWORKS, text.strip()));
            }
        }
        return List.copyOf(networks);
    }

    private RulesChoice.Wanted legacyRules() {
        return switch (choice(SettingKey.LEGACY_RULES, "auto", "own", "shared")) {
            case "own" -> RulesChoice.Wanted.OWN;
            case "shared" -> RulesChoice.Wanted.SHARED;
            default -> RulesChoice.Wanted.AUTO;
        };
    }

    private Optional<MemberVersion> targetVersion() {
        String text = text(SettingKey.TARGET_VERSION).trim();
        Optional<MemberVersion> version = MemberVersion.parse(text);
        if (version.isEmpty() && !text.isEmpty()) {
            bad(SettingKey.TARGET_VERSION, text);
        }
        return version;
    }

    private Address address() {
        String text = text(SettingKey.ADDRESS);
        return SettingFormats.address(text)
                .orElseGet(
                        () -> {
                            bad(SettingKey.ADDRESS, text);
                            return new Address("127.0.0.1", 8848);
                        });
    }

    /** Where the list is written that is read again while this member runs. */
    private Optional<ListSource> listSource(Path home, Address self) {
        ListFile file = new ListFile(home.resolve("conf").resolve("cluster.conf"), self.port());
        Optional<Raw> raw = gathered.raw(SettingKey.MEMBERS);
        if (raw.isEmpty()) {

            return Optional.of(
                    Files.isRegularFile(file.file()) ? file : new AwaitedFile(file, self.text()));
        }
        String place = raw.get().value().trim();
        if (!ListLocation.isPlace(place)) {
            return Optional.empty();
        }
        Optional<ListSource> source = ListLocation.of(place, self.text(), memberCount(place));
        if (source.isEmpty() && problems.isEmpty()) {
            bad(SettingKey.MEMBERS, place);
        }
        return source.map(
                there -> {
                    CachedList far = new CachedList(there, home, self.port());
                    return there instanceof DnsList
                            ? new DnsSeededList(far, home, self.text())
                            : new Lookups(far, file);
                });
    }

    private OptionalInt memberCount(String place) {
        String text = text(SettingKey.MEMBERS_COUNT);
        if (text.matches("[1-9]\\d{0,2}")) {
            return OptionalInt.of(Integer.parseInt(text));
        }
        if (!text.isEmpty()) {
            bad(SettingKey.MEMBERS_COUNT, text);
        } else if (place.startsWith("dns:")) {
            problems.add(
                    SettingKey.MEMBERS_COUNT.key()
                            + " is not set: DNS leaves out members that are not ready, so say how"
                            + " many there are at the least");
        }
        return OptionalInt.empty();
    }

    private List<String> members(Optional<ListSource> source, Path home, Address self) {
        Optional<Raw> raw = gathered.raw(SettingKey.MEMBERS);
        if (source.isPresent()) {
            try {
                String text = source.get().first();
                List<String> listed =
                        checked(MemberListText.ofFile(text, self.port(), source.get().toString()));
                if (listed.equals(List.of(self.text()))) {
                    return alone(home, self);
                }
                boolean allPlanned = text(SettingKey.PLANNED).isBlank();
                return source.get() instanceof ListFile && allPlanned && problems.isEmpty()
                        ? CachedList.atStart(listed, CachedList.of(home, self.port()), self.text())
                        : listed;
            } catch (IOException e) {
                problems.add("no member list from " + source.get() + ": " + e.getMessage());
                return List.of(self.text());
            }
        }
        return raw.isPresent() && !ListLocation.isPlace(raw.get().value().trim())
                ? checked(raw.get(), SettingKey.MEMBERS)
                : alone(home, self);
    }

    /**
     * A member of several that starts without their list would elect itself, and later win over
     * them with what it did alone.
     */
    private List<String> alone(Path home, Address self) {
        List<String> last = CachedList.of(home, self.port());
        if (last.size() > 1 && last.contains(self.text())) {
            problems.add(
                    "no list names other members, and this home was used by one of "
                            + last
                            + ": put them back into "
                            + home.resolve("conf").resolve("cluster.conf")
                            + ", or say --members "
                            + self.text()
                            + " if it shall be alone from now on");
        }
        return List.of(self.text());
    }

    /** Members that were named as those of Catamaran; none if all are. */
    private Set<String> named() {
        return gathered.raw(SettingKey.PLANNED)
                .filter(set -> !set.value().isBlank())
                .map(raw -> Set.copyOf(checked(raw, SettingKey.PLANNED)))
                .orElse(Set.of());
    }

    private List<String> checked(Raw raw, SettingKey key) {
        List<String> texts =
                Arrays.stream(raw.value().split(",", -1)).map(SavedText::strip).toList();
        return checked(MemberListText.of(texts, key.key() + " (" + raw.origin() + ")"));
    }

    private List<String> checked(MemberListText list) {
        problems.addAll(list.problems());
        return list.addresses();
    }

    private Optional<Identity> identity() {
        String key = text(SettingKey.IDENTITY_KEY);
        String value = text(SettingKey.IDENTITY_VALUE);
        if (key.isEmpty() != value.isEmpty()) {
            problems.add(
                    SettingKey.IDENTITY_KEY.key()
                            + " and "
                            + SettingKey.IDENTITY_VALUE.key()
                            + " must be set together");
            return Optional.empty();
        }
        if (!key.matches("[\\w!#$%&'*+.^`|~-]*")) {
            bad(SettingKey.IDENTITY_KEY, key);
        }
        return key.isEmpty() ? Optional.empty() : Optional.of(new Identity(key, value));
    }

    private RaftAccess raftAccess() {
        boolean membersOnly = choice(SettingKey.JRAFT_CALLERS, "members", "any").equals("members");
        String keys = text(SettingKey.JRAFT_TLS_KEYS);
        String password = text(SettingKey.JRAFT_TLS_PASSWORD);
        if (keys.isEmpty() != password.isEmpty()) {
            problems.add(
                    SettingKey.JRAFT_TLS_KEYS.key()
                            + " and "
                            + SettingKey.JRAFT_TLS_PASSWORD.key()
                            + " must be set together");
        }
        return new RaftAccess(
                membersOnly,
                keys.isEmpty() || password.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new KeyFile(Path.of(keys), Path.of(password))));
    }

    private Duration duration(SettingKey key) {
        String text = text(key);
        return SettingFormats.duration(text)
                .orElseGet(
                        () -> {
                            bad(key, text);
                            return Duration.ofSeconds(1);
                        });
    }

    private String choice(SettingKey key, String... allowed) {
        String text = text(key);
        if (!Arrays.asList(allowed).contains(text)) {
            bad(key, text);
        }
        return text;
    }

    private String text(SettingKey key) {
        return gathered.raw(key).map(Raw::value).map(SavedText::strip).orElse(key.fallback());
    }

    private void bad(SettingKey key, String text) {
        String origin = gathered.raw(key).map(Raw::origin).orElse("default");
        problems.add(key.key() + " = '" + text + "' (" + origin + ") is not " + key.form());
    }
}
