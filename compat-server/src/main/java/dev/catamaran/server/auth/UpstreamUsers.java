package dev.catamaran.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.server.disk.DurableFile;
import dev.catamaran.server.relay.Routing;
import dev.catamaran.server.relay.Upstream;
import dev.catamaran.server.relay.UpstreamClient;
import dev.catamaran.server.time.Steady;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.hc.client5.http.async.methods.SimpleHttpResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The users of the upstream. The last copy of their grants is kept in the home, so that naming goes
 * on while no upstream answers, also across a restart.
 */
public final class UpstreamUsers implements UserDirectory {

    private static final Logger LOG = LoggerFactory.getLogger(UpstreamUsers.class);

    private static final JsonMapper JSON = JsonMapper.shared();

    /** As often as a Nacos server reads the tables. */
    static final Duration COPY_INTERVAL = Duration.ofSeconds(15);

    /** A denied call has the tables copied at once, as the grant may be new, but not more often. */
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** Pages have no order, so all rows are asked for in one. */
    private static final String ALL_ROWS = "?pageNo=1&pageSize=1000000&search=accurate";

    /** A login holds the caller's thread. */
    private static final int MAX_LOGINS = 8;

    private final Supplier<Routing> routing;
    private final UpstreamClient client;
    private final Path file;
    private final ReentrantLock copying = new ReentrantLock();
    private final Semaphore logins = new Semaphore(MAX_LOGINS);
    private final Map<String, StoredPassword> passwords = new ConcurrentHashMap<>();
    private volatile Optional<Grants> grants = Optional.empty();
    private Optional<Grants.Tables> tables = Optional.empty();
    private OptionalLong triedNanos = OptionalLong.empty();
    private boolean failing;

    private record Page<T>(int totalCount, @Nullable List<T> pageItems) {}

    private record User(@Nullable String username, @Nullable String password) {}

    /** A checksum of a user's password hash, 0 for a deleted user, and when it was first read. */
    private record StoredPassword(int checksum, long sinceNanos) {}

    /**
     * A directory that knows nothing until it is started.
     *
     * @param file where the last copy is kept
     */
    public UpstreamUsers(Supplier<Routing> routing, UpstreamClient client, Path file) {
        this.routing = routing;
        this.client = client;
        this.file = file;
    }

    /**
     * Reads the kept copy and renews it from now on; {@code thread} is the caller's and will block.
     */
    public void start(ScheduledExecutorService thread) {
        try {
            if (Files.exists(file)) {
                grants =
                        Optional.of(
                                new Grants(
                                        JSON.readValue(
                                                Files.readAllBytes(file), Grants.Tables.class)));
            }
        } catch (IOException | RuntimeException unreadable) {
            LOG.warn(
                    "grants-unreadable file={} because=\"{}\"; they are copied from the upstream",
                    file,
                    unreadable.toString());
        }
        thread.scheduleWithFixedDelay(
                Steady.work(
                        "copying-grants",
                        () -> copyAfter(grants.isEmpty() ? MIN_INTERVAL : COPY_INTERVAL)),
                0,
                100,
                TimeUnit.MILLISECONDS);
    }

    @Override
    public Optional<Grants> grants() {
        return grants;
    }

    @Override
    public void refresh() {
        copyAfter(MIN_INTERVAL);
    }

    private void copyAfter(Duration interval) {
        List<Upstream> servers = routing.get().forReads();
        if (servers.isEmpty() || !copying.tryLock()) {
            return;
        }
        try {
            if (triedNanos.isEmpty()
                    || System.nanoTime() - triedNanos.getAsLong() >= interval.toNanos()) {
                copy(servers.get(0));
                if (!failing) {
                    notePasswords(servers.get(0));
                }
                triedNanos = OptionalLong.of(System.nanoTime());
            }
        } finally {
            copying.unlock();
        }
    }

    private void copy(Upstream server) {
        try {
            Grants.Tables copy =
                    new Grants.Tables(
                            rows(server, "/v1/auth/roles", Grants.Role.class),
                            rows(server, "/v1/auth/permissions", Grants.Permission.class));
            if (!tables.equals(Optional.of(copy))) {
                grants = Optional.of(new Grants(copy));
                DurableFile.write(file, JSON.writeValueAsString(copy));
                tables = Optional.of(copy);
                LOG.info(
                        "grants-copied upstream={} roles={} permissions={}",
                        server.address(),
                        copy.roles().size(),
                        copy.permissions().size());
            }
            failing = false;
        } catch (IOException | RuntimeException failure) {
            if (!failing) {
                LOG.warn(
                        "grants-not-copied upstream={} because=\"{}\" advice=give it the server"
                                + " identity of this member; the last copy stays in use",
                        server.address(),
                        failure.toString());
            }
            failing = true;
        }
    }

    private void notePasswords(Upstream server) {
        Map<String, Integer> checksums = new HashMap<>();
        passwords.keySet().forEach(name -> checksums.put(name, 0));
        try {
            for (User user : rows(server, "/v1/auth/users", User.class)) {
                if (user.username() != null && user.password() != null) {
                    checksums.put(user.username(), user.password().hashCode());
                }
            }
        } catch (IOException | RuntimeException failure) {
            // the failure's text could quote a password hash
            LOG.debug("users-not-read upstream={}", server.address());
            return;
        }
        long now = System.nanoTime();
        checksums.forEach(
                (name, checksum) ->
                        passwords.merge(
                                name,
                                new StoredPassword(checksum, now),
                                (old, read) -> old.checksum() == read.checksum() ? old : read));
    }

    @Override
    public Optional<Duration> passwordAge(String username) {
        return Optional.ofNullable(passwords.get(username))
                .map(stored -> Duration.ofNanos(System.nanoTime() - stored.sinceNanos()));
    }

    private <T> List<T> rows(Upstream server, String path, Class<T> type) throws IOException {
        SimpleHttpResponse response = client.get(server, path + ALL_ROWS, Map.of()).join();
        if (response.getCode() != 200) {
            throw new IOException(path + " answered " + response.getCode());
        }
        Page<T> page =
                JSON.readValue(
                        UpstreamClient.text(response),
                        JSON.getTypeFactory().constructParametricType(Page.class, type));
        List<T> rows = requireNonNullElse(page.pageItems(), List.of());
        if (rows.size() != page.totalCount()) {
            throw new IOException(
                    path + " gave " + rows.size() + " of " + page.totalCount() + " rows");
        }
        return rows;
    }

    @Override
    public String login(String username, String password) {
        Routing now = routing.get();
        if (now.forLogins().isEmpty()) {
            throw AccessDenied.notNow("the password cannot be checked: " + now.whyNone());
        }
        if (!logins.tryAcquire()) {
            throw AccessDenied.notNow(
                    "too many calls carry a password; log in once and send the token");
        }
        try {
            SimpleHttpResponse response =
                    client.post(
                                    now.forLogins().get(0),
                                    "/v1/auth/users/login",
                                    "username="
                                            + URLEncoder.encode(username, UTF_8)
                                            + "&password="
                                            + URLEncoder.encode(password, UTF_8))
                            .join();
            // not 500, with which some versions of Nacos refuse an unknown user
            if (response.getCode() > 500) {
                throw AccessDenied.notNow(
                        "the Nacos server answered the login with "
                                + response.getCode()
                                + "; try again");
            }
            if (response.getCode() != 200) {
                throw AccessDenied.because("unknown user!");
            }
            return JSON.readTree(UpstreamClient.text(response)).path("accessToken").asString("");
        } catch (CompletionException | JacksonException noAnswer) {
            throw AccessDenied.notNow("the Nacos server did not answer the login; try again");
        } finally {
            logins.release();
        }
    }
}
