package dev.catamaran.tool.upgrade.process;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@link AskPass} from memory, over a socket in a private folder. It never reads the
 * terminal, so no ssh call can wait at a prompt: one whose answer is unknown fails at once.
 */
final class PromptServer {

    /** An answer goes only to the host that it was typed for, whatever another's prompt says. */
    record Prompt(String host, String text) {}

    /** A prompt that got no answer; {@code refused} if the host had rejected the earlier one. */
    record Unanswered(Prompt prompt, boolean refused) {}

    private record Attempt(long pid, Prompt prompt) {}

    private final Path socket;
    private final Map<Prompt, String> answers = new HashMap<>();
    private final Set<Attempt> attempts = new HashSet<>();
    private @Nullable Unanswered unanswered;

    private PromptServer(Path socket) {
        this.socket = socket;
    }

    static PromptServer start() throws IOException {
        PromptServer server = new PromptServer(SshMultiplexing.privateSocket());
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        channel.bind(UnixDomainSocketAddress.of(server.socket));
        Thread thread = new Thread(() -> server.serve(channel), "ssh-prompts");
        thread.setDaemon(true);
        thread.start();
        return server;
    }

    Path socket() {
        return socket;
    }

    synchronized void remember(Prompt prompt, String answer) {
        answers.put(prompt, answer);
    }

    /** Returns the latest prompt without an answer, and forgets it. */
    synchronized Optional<Unanswered> takeUnanswered() {
        Optional<Unanswered> latest = Optional.ofNullable(unanswered);
        unanswered = null;
        return latest;
    }

    /** An ssh repeats a prompt only after a refusal, and more tries could lock the account. */
    private synchronized Optional<String> answer(Attempt attempt) {
        boolean refused = !attempts.add(attempt);
        if (refused) {
            answers.remove(attempt.prompt());
        }
        Optional<String> answer = Optional.ofNullable(answers.get(attempt.prompt()));
        if (answer.isEmpty()) {
            unanswered = new Unanswered(attempt.prompt(), refused);
        }
        // a later process may get the same ID
        attempts.removeIf(earlier -> ProcessHandle.of(earlier.pid()).isEmpty());
        return answer;
    }

    private void serve(ServerSocketChannel channel) {
        while (channel.isOpen()) {
            try (SocketChannel client = channel.accept()) {
                DataInputStream in = new DataInputStream(Channels.newInputStream(client));
                Optional<String> answer =
                        answer(new Attempt(in.readLong(), new Prompt(in.readUTF(), in.readUTF())));
                if (answer.isPresent()) {
                    new DataOutputStream(Channels.newOutputStream(client)).writeUTF(answer.get());
                }
            } catch (IOException e) {
                // that ssh has ended, and its caller reports why
            }
        }
    }
}
