package dev.catamaran.it.derby;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/** Runs commands and HTTP calls on the hosts that {@code hosts.sh} makes in a folder. */
record DerbyHosts(Path folder) {

    private static final Path SCRIPT =
            Path.of("src/test/resources/hosts/hosts.sh").toAbsolutePath();
    private static final String PASSWORD = "test-password";

    static String ip(int host) {
        return "10.42.0.1" + host;
    }

    /** Runs a verb of the script, which must end with this exit code, and returns its output. */
    String script(int exitCode, String verb, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), verb, folder.toString()));
        command.addAll(List.of(arguments));
        Path output = folder.resolve(verb + ".out");
        Process process =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(30, MINUTES)).as("%s has ended", command).isTrue();
            String text = new String(Files.readAllBytes(output), UTF_8);
            assertThat(process.exitValue()).as("%s: %s", command, text).isEqualTo(exitCode);
            return text;
        } finally {
            process.destroyForcibly();
        }
    }

    String on(int host, String commands) throws Exception {
        return script(0, "on", "" + host, "sh", "-ec", commands);
    }

    /**
     * Runs shell commands in the folder, with the operator's logins and the release on the PATH.
     */
    String asOperator(int exitCode, String commands) throws Exception {
        String profile =
                """
                export PATH="$PWD/release/bin:$PATH" XDG_DATA_HOME="$PWD"
                export CATAMARAN_FROM_USER=nacos CATAMARAN_FROM_PASSWORD=%s
                export CATAMARAN_DB_USER=nacos CATAMARAN_DB_PASSWORD="$(cat db-password)"
                """
                        .formatted(PASSWORD);
        String output =
                script(exitCode, "run", "bash", "-eo", "pipefail", "-c", profile + commands);
        System.out.println("$ " + commands + "\n" + output);
        return output;
    }

    Client logIn(int host, String user) throws Exception {
        String reply =
                new Client(this, host, "")
                        .ok(
                                "POST",
                                "auth/users/login",
                                "-dusername=" + user,
                                "-dpassword=" + PASSWORD);
        return new Client(
                this, host, JsonMapper.shared().readTree(reply).required("accessToken").asString());
    }

    record Reply(int status, String body) {}

    /** Calls the v1 API of one server from the applications' address. */
    record Client(DerbyHosts hosts, int host, String token) {

        Reply call(String method, String path, String... curlOptions) throws Exception {
            List<String> curl =
                    new ArrayList<>(
                            List.of(
                                    "curl",
                                    "--noproxy",
                                    "*",
                                    "-sSm30",
                                    "-w%{http_code}",
                                    "-X" + method));
            if (!token.isEmpty()) {
                curl.add("-HAuthorization: Bearer " + token);
            }
            curl.addAll(List.of(curlOptions));
            curl.add("http://" + ip(host) + ":8848/nacos/v1/" + path);
            String text = hosts.script(0, "app", curl.toArray(String[]::new));
            int end = text.length() - 3;
            return new Reply(Integer.parseInt(text.substring(end)), text.substring(0, end));
        }

        String ok(String method, String path, String... curlOptions) throws Exception {
            Reply reply = call(method, path, curlOptions);
            assertThat(reply.status()).as("%s at host %d: %s", path, host, reply).isEqualTo(200);
            return reply.body();
        }
    }
}
