package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.RefusedException;
import dev.catamaran.tool.live.nacos.ClusterApi;
import dev.catamaran.tool.live.nacos.ContentLists;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.nacos.Login.Accounts;
import dev.catamaran.tool.live.nacos.ServedConfig;
import dev.catamaran.tool.live.nacos.ServerCall;
import dev.catamaran.tool.live.nacos.ServerKind;
import dev.catamaran.tool.live.nacos.ServerReply;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.model.config.ContentKey;
import dev.catamaran.tool.security.TokenSigner;
import dev.catamaran.tool.upgrade.port.Canary;
import dev.catamaran.tool.upgrade.port.LoginClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Tokens and the administrator, over HTTP. */
record HttpLoginClient(Function<String, NodeReader> nodes, HttpCluster cluster, DriverLogin login)
        implements LoginClient {
    /** Covers the change itself, the slowest server's turn, and a difference between the clocks. */
    private static final Duration SLACK = Duration.ofMinutes(3);

    /** A token that expires sooner is of no use after the change, and may be refused. */
    private static final int LEAST_SECONDS = 5;

    @Override
    public boolean hasLogin() {
        return !login.credentials().isNone();
    }

    @Override
    public Optional<String> refusal(String address) {
        try {
            nodes.apply(address).server().token();
            return Optional.empty();
        } catch (RefusedException refused) {
            return Optional.of(address + ": " + refused.getMessage());
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    @Override
    public Set<String> administrators(String address) throws IOException {
        String prefix = Accounts.ADMIN_ROLE + ConfigKey.SEPARATOR;
        return list(address, ContentKey.Type.ROLE).stream()
                .filter(role -> role.startsWith(prefix))
                .map(role -> role.substring(prefix.length()))
                .collect(Collectors.toSet());
    }

    private List<String> list(String address, ContentKey.Type type) throws IOException {
        NodeReader node = nodes.apply(address);
        return new ContentLists(node.server(), node.kind())
                        .list(type, List.of())
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                address
                                                        + " does not list its "
                                                        + type.title()
                                                        + "s"))
                        .stream()
                        .map(ContentKey::name)
                        .toList();
    }

    @Override
    public int sessions(List<String> addresses) throws IOException {
        int sessions =
                2 * (int) cluster.clients(addresses).stream().filter(one -> !one.grpc()).count();
        for (String address : addresses) {
            sessions += nodes.apply(address).api().connections().size();
        }
        return sessions;
    }

    @Override
    public boolean canComputeTokens(String address, String secret) throws IOException {
        LiveServer server = nodes.apply(address).server();
        server.tokenLifetime();
        return signerOf(server.token(), secret).isPresent();
    }

    private static Optional<TokenSigner> signerOf(String token, String secret) {
        JsonNode claims = TokenSigner.claims(token);
        return TokenSigner.candidates(secret).stream()
                .filter(
                        one ->
                                one.sign(
                                                claims.path("sub").asString(""),
                                                claims.path("exp").asLong(0))
                                        .equals(token))
                .findFirst();
    }

    @Override
    public boolean takesTokenOf(String address, String secret) throws IOException {
        return takesToken(address, secret, TokenSigner::bearer);
    }

    @Override
    public boolean takesUncachedTokenOf(String address, String secret) throws IOException {
        long expiry = Instant.now().plus(Duration.ofDays(30)).getEpochSecond();
        return takesToken(address, secret, (signer, user) -> "Bearer " + signer.sign(user, expiry));
    }

    private boolean takesToken(
            String address, String secret, BiFunction<TokenSigner, String, String> header)
            throws IOException {
        NodeReader node = nodes.apply(address);
        String user = hasLogin() ? login.credentials().user() : Accounts.STOCK.user();
        for (TokenSigner signer : TokenSigner.candidates(secret)) {
            // on 3.x either API may be the only one that needs a login
            List<ServerCall> calls =
                    new ArrayList<>(
                            List.of(
                                    new ServedConfig(Canary.GROUP, "absent", node.kind())
                                            .reading()));
            if (node.kind().isV3()) {
                calls.add(ClusterApi.selfOn3x());
            }
            boolean admitted = true;
            for (ServerCall call : calls) {
                ServerReply reply =
                        node.anonymous()
                                .probe(call.header("Authorization", header.apply(signer, user)));
                admitted &= reply.isOk() || reply.status() == 404;
            }
            if (admitted) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean cachesTokens(String address) throws IOException, InterruptedException {
        LiveServer server = nodes.apply(address).server();
        server.tokenLifetime();
        String first = server.token();
        TimeUnit.SECONDS.sleep(1);
        server.tokenLifetime();
        return server.token().equals(first);
    }

    @Override
    public long cacheTokens(String address, String secret, Duration lifetime)
            throws IOException, InterruptedException {
        NodeReader node = nodes.apply(address);
        List<String> users = list(address, ContentKey.Type.USER);
        long left = node.server().tokenLifetime().toSeconds();
        String own = node.server().token();
        TokenSigner signer =
                signerOf(own, secret)
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                address
                                                        + " signs its tokens with another secret"
                                                        + " than its settings have"));
        // the server's own clock decides which tokens exist
        long began = TokenSigner.claims(own).path("exp").asLong(0) - left;
        long beganNanos = System.nanoTime();
        ServerKind kind = node.kind();
        long count = 0;
        for (long expiry = 0; ; expiry++) {
            long now = began + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
            expiry = Math.max(expiry, now + LEAST_SECONDS);
            if (expiry > now + lifetime.plus(SLACK).toSeconds()) {
                return count;
            }
            if (now - began > lifetime.plus(SLACK).toSeconds()) {
                throw new IOException(
                        "%s verifies the tokens of %d users more slowly than they expire"
                                .formatted(address, users.size()));
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            for (String user : users) {
                ServerReply reply =
                        node.anonymous()
                                .call(Accounts.presentation(kind, signer.sign(user, expiry)));
                // the answer is not quoted, since it holds the token
                boolean hasExpired =
                        began + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos)
                                >= expiry - 2;
                if (!reply.isOk() && !hasExpired) {
                    throw new IOException(
                            "%s answered %d to a token of the user %s"
                                    .formatted(address, reply.status(), user));
                }
                count++;
            }
        }
    }

    @Override
    public boolean takesPassword(String address, String password) throws IOException {
        try (LiveServer server =
                new LiveServer(
                        nodes.apply(address).anonymous().locate(),
                        new Credentials(Accounts.STOCK.user(), password))) {
            return !server.token().isEmpty();
        } catch (RefusedException refused) {
            return false;
        }
    }

    @Override
    public boolean hasPendingPassword() {
        return login.isPending();
    }

    @Override
    public String preparePassword() throws IOException {
        return login.prepare();
    }

    @Override
    public void setPassword(String address, String password) throws IOException {
        ServerReply reply =
                nodes.apply(address)
                        .anonymous()
                        .once(
                                administrators(address).isEmpty()
                                        ? Accounts.firstAdministrator(password)
                                        : Accounts.passwordChange(
                                                new Credentials(Accounts.STOCK.user(), password)));
        if (!reply.isOk()) {
            throw new IOException(
                    "%s answered %d to the new password".formatted(address, reply.status()));
        }
    }

    @Override
    public Path adoptPassword(String password) throws IOException {
        return login.adopt(password);
    }
}
