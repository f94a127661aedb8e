package dev.catamaran.server.stack.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.judgement.Phase;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class MemberTlsTest {

    private static final String PASSWORD = "only for this test";

    /** How a client of HTTP/2 in plain text begins. */
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private static final int SETTINGS = 4;

    @TempDir Path root;

    private Path password;

    @BeforeEach
    void writePassword() throws IOException {
        password = Files.writeString(root.resolve("password"), PASSWORD + "\n");
    }

    @Test
    void membersFindEachOtherAndAnswerNobodyInPlainText() throws Exception {
        FixedWatch watch = new FixedWatch(FixedWatch.in(Phase.JRAFT, 3));
        RaftAccess access = new RaftAccess(true, Optional.of(keys("127.0.0.1")));
        try (ThreeMembers members = new ThreeMembers(root, watch, access)) {
            for (String address : members.addresses()) {
                members.start(address);
            }
            assertThat(members.transitionLeader()).isNotNull();
            assertThat(answersInPlainText(members.addresses().get(0))).isFalse();
        }
        try (ThreeMembers members = ThreeMembers.started(root.resolve("plain"), watch)) {
            assertThat(members.transitionLeader()).isNotNull();
            assertThat(answersInPlainText(members.addresses().get(0))).isTrue();
        }
    }

    @Test
    void saysWhatIsWrongWithTheKeys() throws Exception {
        RaftAccess.KeyFile keys = keys("127.0.0.1");
        Files.writeString(password, "\r\n" + PASSWORD + "\u00A0\r\n", StandardCharsets.UTF_16);
        assertThat(MemberTls.load(keys)).isNotNull();
        Files.writeString(password, "another\n");
        assertThatThrownBy(() -> MemberTls.load(keys))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(keys.keys().toString())
                .hasMessageContaining("must be a PKCS12 file")
                .message()
                .doesNotContain("another");

        RaftAccess.KeyFile none = new RaftAccess.KeyFile(root.resolve("none.p12"), password);
        assertThatThrownBy(() -> MemberTls.load(none))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none.p12");
    }

    /** A server that understands answers with its settings. */
    private static boolean answersInPlainText(String member) throws IOException {
        int port = PeerAddresses.peer(member).getPort();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(10_000);
            OutputStream out = socket.getOutputStream();
            out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
            out.write(new byte[] {0, 0, 0, SETTINGS, 0, 0, 0, 0, 0});
            out.flush();
            byte[] frame = socket.getInputStream().readNBytes(4);
            return frame.length == 4 && frame[0] == 0 && frame[3] == SETTINGS;
        } catch (SocketException e) {
            // hung up on, with what it was told unread
            return false;
        }
    }

    private RaftAccess.KeyFile keys(String address) throws Exception {
        Path file = root.resolve("keys.p12");
        Process keytool =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "keytool")
                                        .toString(),
                                "-genkeypair",
                                "-alias",
                                "member",
                                "-keyalg",
                                "EC",
                                "-dname",
                                "CN=" + address,
                                "-ext",
                                "san=ip:" + address,
                                "-storetype",
                                "PKCS12",
                                "-keystore",
                                file.toString(),
                                "-storepass",
                                PASSWORD)
                        .inheritIO()
                        .start();
        assertThat(keytool.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(keytool.exitValue()).isZero();
        return new RaftAccess.KeyFile(file, password);
    }
}
