package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import dev.catamaran.registry.settings.SavedText;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * TLS on the raft port, in which both sides show a certificate that the other trusts.
 *
 * @param server for calls that come in
 * @param client for calls that go out
 */
record MemberTls(SslContext server, SslContext client) {

    private static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    MemberTls {
        requireNonNull(server, "server is null");
        requireNonNull(client, "client is null");
    }

    /**
     * Reads a member's keys.
     *
     * @throws IOException if a file cannot be read, or holds no key or nobody to trust; its message
     *     says what to do
     */
    static MemberTls load(RaftAccess.KeyFile file) throws IOException {
        try {
            byte[] saved = Files.readAllBytes(file.password());
            try {
                return open(file, SavedText.lines(saved).stream().findFirst().orElse(""));
            } catch (IOException wrongPassword) {
                // spaces around it may belong to the password
                return open(file, SavedText.decode(saved).lines().findFirst().orElse(""));
            }
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IOException(
                    "the keys for TLS in "
                            + file.keys()
                            + " cannot be used ("
                            + e.getMessage()
                            + "): it must be a PKCS12 file with this member's key and the"
                            + " certificates it trusts, and the first line of "
                            + file.password()
                            + " its password",
                    e);
        }
    }

    private static MemberTls open(RaftAccess.KeyFile file, String password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(file.keys())) {
            store.load(in, password.toCharArray());
        }
        return of(store, password.toCharArray());
    }

    private static MemberTls of(KeyStore store, char[] password)
            throws GeneralSecurityException, IOException {
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        TrustManagerFactory trusted =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(store);
        return new MemberTls(
                context(SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE), trusted),
                context(SslContextBuilder.forClient().keyManager(keys), trusted));
    }

    private static SslContext context(SslContextBuilder builder, TrustManagerFactory trusted)
            throws IOException {
        return GrpcSslContexts.configure(builder, SslProvider.JDK)
                .trustManager(trusted)
                .protocols(PROTOCOLS)
                .build();
    }
}
