package dev.catamaran.tool.upgrade.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.upgrade.process.Resources;
import dev.catamaran.tool.upgrade.traffic.Bash;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Lets the test's JVM answer for programs that a script calls, through {@code stand-in.sh}. */
final class StandInPrograms implements Closeable {

    /** A process that waits for its answer. */
    record Call(long pid, String program, List<String> arguments) {

        InputStream input() throws IOException {
            return new BufferedInputStream(new FileInputStream("/proc/" + pid + "/fd/0"));
        }

        Map<String, String> environment() throws IOException {
            Map<String, String> variables = new HashMap<>();
            for (String one :
                    Files.readString(Path.of("/proc/" + pid + "/environ")).split("\0", -1)) {
                String[] pair = one.split("=", 2);
                if (pair.length == 2) {
                    variables.put(pair[0], pair[1]);
                }
            }
            return variables;
        }

        /** The values of an option, each after a blank or an equals sign. */
        List<String> values(String option) {
            List<String> values = new ArrayList<>();
            for (int i = 0; i < arguments.size(); i++) {
                if (arguments.get(i).equals(option)) {
                    values.add(arguments.get(i + 1));
                } else if (arguments.get(i).startsWith(option + "=")) {
                    values.add(arguments.get(i).substring(option.length() + 1));
                }
            }
            return values;
        }

        /** The last value of an option; empty if it has none. */
        String value(String option) {
            return values(option).stream().reduce("", (earlier, later) -> later);
        }

        @Override
        public String toString() {
            return program + " " + String.join(" ", arguments);
        }
    }

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final String token = UUID.randomUUID().toString();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    /** The function returns the shell commands that the calling process is to run. */
    StandInPrograms(Function<Call, String> answer) throws IOException {
        threads.submit(
                () -> {
                    while (true) {
                        Socket connection = listener.accept();
                        connections.add(connection);
                        threads.execute(() -> serve(connection, answer));
                    }
                });
    }

    static String print(String text) {
        return "printf '%s\\n' " + Bash.quoted(text);
    }

    static String fail(String message) {
        return print(message) + " >&2; false";
    }

    /** The text of a program that calls this JVM. */
    String script() {
        return Resources.text("hosts/simulated/stand-in.sh")
                .replace("@PORT@", Integer.toString(listener.getLocalPort()))
                .replace("@TOKEN@", token);
    }

    private void serve(Socket connection, Function<Call, String> answer) {
        try (connection) {
            InputStream in = new BufferedInputStream(connection.getInputStream());
            if (word(in).equals(token)) {
                long pid = Long.parseLong(word(in));
                String program = word(in);
                List<String> arguments = new ArrayList<>();
                for (int left = Integer.parseInt(word(in)); left > 0; left--) {
                    arguments.add(word(in));
                }
                connection
                        .getOutputStream()
                        .write(
                                (answer.apply(new Call(pid, program, arguments)) + "\0")
                                        .getBytes(UTF_8));
                // a stand-in server lives as long as its connection, so none outlives this JVM
                in.readAllBytes();
            }
        } catch (IOException ended) {
            // the caller was killed, or the test is over
        } finally {
            connections.remove(connection);
        }
    }

    private static String word(InputStream in) throws IOException {
        ByteArrayOutputStream word = new ByteArrayOutputStream();
        for (int next = in.read(); next != 0; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            word.write(next);
        }
        return word.toString(UTF_8);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket connection : connections) {
            connection.close();
        }
        threads.shutdown();
    }
}
