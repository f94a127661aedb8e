package dev.catamaran.tool.upgrade.process;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The program that ssh runs as {@code SSH_ASKPASS}, through the launcher. It passes ssh's prompt to
 * the driver's {@link PromptServer}, and prints the answer.
 */
public final class AskPass {

    /** The variable with the path of the driver's socket. */
    static final String SOCKET = "CATAMARAN_ASKPASS";

    private AskPass() {}

    public static void main(String[] arguments) {
        ProcessHandle ssh = ProcessHandle.current().parent().orElseThrow();
        String prompt = String.join(" ", arguments);
        try (SocketChannel driver =
                SocketChannel.open(UnixDomainSocketAddress.of(System.getenv(SOCKET)))) {
            DataOutputStream out = new DataOutputStream(Channels.newOutputStream(driver));
            out.writeLong(ssh.pid());
            out.writeUTF(destination(ssh));
            out.writeUTF(prompt);
            String answer = new DataInputStream(Channels.newInputStream(driver)).readUTF();
            System.out.writeBytes((answer + "\n").getBytes(StandardCharsets.ISO_8859_1));
            System.out.flush();
        } catch (IOException noAnswer) {
            System.err.println(
                    "ssh asks for a password that the driver does not have, or that was refused."
                            + " Run the command again.");
            // otherwise ssh would try an empty password, which counts towards a lockout
            if (ssh.info().command().orElse("").endsWith("/ssh")) {
                ssh.destroyForcibly();
            }
            System.exit(1);
        }
    }

    /** The driver names its host after {@code --}, and ssh names a jump host last. */
    private static String destination(ProcessHandle ssh) {
        List<String> words = List.of(ssh.info().arguments().orElse(new String[0]));
        int index = words.contains("--") ? words.indexOf("--") + 1 : words.size() - 1;
        return index >= 0 && index < words.size() ? words.get(index) : "";
    }
}
