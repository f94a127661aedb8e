package dev.catamaran.tool.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Login.Accounts;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerApi;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds a server's exposures by trying them. Each try reads a config that does not exist, or the
 * server's own description, and changes nothing.
 */
public final class SecurityProbe {

    /** The actuator routes that show neither settings nor the heap. */
    public static final Set<String> MONITORING_ROUTES =
            Set.of("health", "info", "prometheus", "metrics");

    /** The server identities in Nacos's archives, images and manual, as KEY=VALUE. */
    public static final Set<String> PUBLISHED_IDENTITIES =
            Set.of("serverIdentity=security", "example=example", "nacos=nacos", "2222=2xxx");

    private static final String STOCK_SECRET = "SecretKey" + "0123456789".repeat(6);

    /**
     * The stock secret as Base64, whose last character Nacos drops, and as text; and the manual's.
     */
    private static final List<byte[]> PUBLISHED_KEYS =
            List.of(
                    Base64.getDecoder().decode(STOCK_SECRET.substring(0, 68)),
                    STOCK_SECRET.getBytes(UTF_8),
                    "ThisIsMyCustomSecretKey012345678".getBytes(UTF_8));

    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private final LiveServer anonymous;

    private SecurityProbe(LiveServer anonymous) {
        this.anonymous = anonymous;
    }

    /** The token is an administrator's, or empty. Without one, the user nacos must exist. */
    public static SecurityState read(ServerAddress address, String token) throws IOException {
        try (LiveServer anonymous = new LiveServer(address, Credentials.NONE, PATIENCE)) {
            return new SecurityProbe(anonymous).read(token);
        }
    }

    /** Whether a server that demands a login takes a call with this header. */
    public static boolean takes(
            ServerAddress address, String release, String header, String value) {
        ServerKind kind =
                Trait.NACOS_3.test(release) ? ServerKind.ANY_WITH_V3 : ServerKind.ANY_WITH_V1;
        try (LiveServer anonymous = new LiveServer(address, Credentials.NONE, PATIENCE)) {
            return new SecurityProbe(anonymous)
                    .admits(
                            new ServedConfig("CATAMARAN_UPGRADE", "absent", kind)
                                    .reading()
                                    .header(header, value));
        } catch (IOException unknown) {
            return false;
        }
    }

    /** The header Authorization of the user nacos, signed with this key. */
    public static String bearer(byte[] key) {
        return new TokenSigner(key).bearer(Accounts.STOCK.user());
    }

    private SecurityState read(String token) throws IOException {
        ServerApi.State state = new ServerApi(anonymous::probe).state();
        ServerKind kind =
                NacosReleases.is(state.version(), Trait.NACOS_3.negate())
                        ? ServerKind.ANY_WITH_V1
                        : ServerKind.ANY_WITH_V3;
        if (state.version().isEmpty()) {
            state = new ServerApi(anonymous::probe, kind).state();
        }
        if (state.version().isEmpty()) {
            throw new IOException("the server does not tell its release");
        }
        Set<Exposure> found = new TreeSet<>();
        Optional<Supplier<ServerCall>> guarded =
                Optional.of(new ServedConfig("CATAMARAN_UPGRADE", "absent", kind)::reading);
        if (admits(guarded.get().get())) {
            found.add(Exposure.NO_AUTHENTICATION);
            // Nacos 3.x protects its admin API by a switch of its own
            guarded = Optional.<Supplier<ServerCall>>of(ClusterApi::selfOn3x);
            if (!kind.isV3() || admits(ClusterApi.selfOn3x())) {
                guarded = Optional.empty();
            } else if (anonymous.probe(Accounts.oldUserList()).isOk()) {
                found.add(Exposure.USER_ROUTES);
            }
        }
        if (guarded.isPresent()) {
            tryCredentials(
                    guarded.get(),
                    TokenSigner.claims(token).path("sub").asString(Accounts.STOCK.user()),
                    found);
        } else if (PUBLISHED_KEYS.stream().anyMatch(key -> new TokenSigner(key).hasSigned(token))) {
            found.add(Exposure.TOKEN_SECRET);
        }
        if (takesDefaultPassword()) {
            found.add(Exposure.DEFAULT_PASSWORD);
        }
        Set<String> routes = new TreeSet<>(new ServerApi(anonymous::probe).actuatorRoutes());
        if (routes.retainAll(MONITORING_ROUTES)) {
            found.add(Exposure.ACTUATOR);
        }
        return new SecurityState(state.version(), !state.standalone(), found, routes);
    }

    private void tryCredentials(Supplier<ServerCall> call, String user, Set<Exposure> found)
            throws IOException {
        List<String> identities = new ArrayList<>(PUBLISHED_IDENTITIES);
        for (byte[] key : PUBLISHED_KEYS) {
            identities.add(DerivedIdentity.KEY + "=" + DerivedIdentity.value(key));
            if (admits(call.get().header("Authorization", new TokenSigner(key).bearer(user)))) {
                found.add(Exposure.TOKEN_SECRET);
            }
        }
        for (String identity : identities) {
            String[] header = identity.split("=", 2);
            if (admits(call.get().header(header[0], header[1]))) {
                found.add(Exposure.SERVER_IDENTITY);
            }
        }
        if (admits(call.get().header("User-Agent", "Nacos-Server"))) {
            found.add(Exposure.USER_AGENT);
        }
    }

    private boolean takesDefaultPassword() {
        try (LiveServer stock = new LiveServer(anonymous.address(), Accounts.STOCK, PATIENCE)) {
            return !stock.token().isEmpty();
        } catch (IOException refused) {
            // some releases answer a wrong password with an internal error
            return false;
        }
    }

    /** Some releases answer 500 where others refuse. A server that is not ready tells nothing. */
    private boolean admits(ServerCall call) throws IOException {
        ServerReply reply = anonymous.probe(call);
        // a proxy, or a server without the config module, answers 404 whoever asks
        boolean lacksRoute =
                reply.status() == 404 && !reply.text().contains("config data not exist");
        if (lacksRoute || reply.status() == 429 || reply.status() > 500) {
            throw reply.unexpected();
        }
        return reply.isOk() || reply.status() == 404;
    }
}
