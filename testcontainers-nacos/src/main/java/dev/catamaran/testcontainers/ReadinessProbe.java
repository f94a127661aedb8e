package dev.catamaran.testcontainers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Scanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes an application's first calls, because Nacos reports readiness before it can serve them. It
 * asks the server which API it has, since an image's tag need not name a release.
 */
final class ReadinessProbe {
    private static final String NAME = "testcontainers-probe";
    private static final Pattern TOKEN = Pattern.compile("\"accessToken\":\"([^\"]+)\"");
    private static final int TIMEOUT_MS = 10_000;

    private final String url;
    private final String password;
    private String token = "";

    /** The password is empty without authentication. */
    ReadinessProbe(String url, String password) {
        this.url = url;
        this.password = password;
    }

    /** Fails with the first call that the server does not serve yet. */
    void run() throws IOException {
        boolean v3 = send("GET", "/v3/admin/core/state", "", "").status == 200;
        if (!password.isEmpty()) {
            logIn(v3 ? "/v3/auth/user" : "/v1/auth/users");
        }
        if (!v3) {
            requireFinalStore();
        }
        for (boolean ephemeral : new boolean[] {true, false}) {
            String route = v3 ? "/v3/client/ns/instance" : "/v1/ns/instance";
            String instance =
                    String.format(
                            "namespaceId=%s&serviceName=%<s-%s&ephemeral=%<s&ip=127.0.0.1&port=9",
                            NAME, ephemeral);
            send("POST", route, instance, "").require();
            send("DELETE", route, instance, "").require();
        }
        String route = v3 ? "/v3/admin/cs/config" : "/v1/cs/configs";
        // each server of a cluster probes its own config
        String config =
                String.format(
                        v3
                                ? "namespaceId=%s&groupName=%<s&dataId=%x"
                                : "tenant=%s&group=%<s&dataId=%x",
                        NAME,
                        url.hashCode());
        send("POST", route, config, "content=probe").require();
        send("DELETE", route, config, "").require();
    }

    /**
     * Clusters of 1.4, 2.0 and 2.1 start on an earlier store, and lose writes or refuse gRPC until
     * they have left it.
     */
    private void requireFinalStore() throws IOException {
        String state = send("GET", "/v1/console/server/state", "", "").require();
        boolean onOldRaft =
                state.contains("\"version\":\"1.4.")
                        && state.contains("\"cluster\"")
                        && send("GET", "/v1/ns/raft/state", "", "").status == 200;
        if (onOldRaft
                || send("GET", "/v1/ns/upgrade/ops/metrics", "", "")
                        .body
                        .matches("(?s).*\\bupgraded\\s*= false.*")) {
            throw new IOException("it still uses the store of an earlier release");
        }
    }

    private void logIn(String users) throws IOException {
        String encoded = URLEncoder.encode(password, "UTF-8");
        if (tryLogin(users, encoded)) {
            return;
        }
        // before 2.4 the administrator has a default password, and later none until it is set
        Reply change =
                tryLogin(users, "nacos")
                        ? send(
                                "PUT",
                                users,
                                "",
                                "username=" + NacosContainer.ADMIN + "&newPassword=" + encoded)
                        : send("POST", users + "/admin", "", "password=" + encoded);
        if (!tryLogin(users, encoded)) {
            throw new IOException(
                    "the administrator cannot log in; setting the password was answered with "
                            + change.status);
        }
    }

    private boolean tryLogin(String users, String encodedPassword) throws IOException {
        // with a token, Nacos would not look at the password
        token = "";
        Matcher found =
                TOKEN.matcher(
                        send(
                                        "POST",
                                        users + "/login",
                                        "",
                                        "username="
                                                + NacosContainer.ADMIN
                                                + "&password="
                                                + encodedPassword)
                                .body);
        token = found.find() ? found.group(1) : "";
        return !token.isEmpty();
    }

    private Reply send(String method, String path, String query, String form) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection)
                        URI.create(url + path + "?" + query).toURL().openConnection(Proxy.NO_PROXY);
        try {
            http.setRequestMethod(method);
            http.setConnectTimeout(TIMEOUT_MS);
            http.setReadTimeout(TIMEOUT_MS);
            http.setRequestProperty("Accept", "*/*");
            if (!token.isEmpty()) {
                http.setRequestProperty("Authorization", "Bearer " + token);
            }
            if (!form.isEmpty()) {
                http.setDoOutput(true);
                http.setRequestProperty(
                        "Content-Type", "application/x-www-form-urlencoded;charset=UTF-8");
                try (OutputStream out = http.getOutputStream()) {
                    out.write(form.getBytes(UTF_8));
                }
            }
            int status = http.getResponseCode();
            InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream();
            return new Reply(method + " " + path, status, body == null ? "" : read(body));
        } finally {
            http.disconnect();
        }
    }

    private static String read(InputStream body) {
        try (Scanner text = new Scanner(body, "UTF-8")) {
            return text.useDelimiter("\\A").hasNext() ? text.next() : "";
        }
    }

    private static final class Reply {
        private final String call;
        private final int status;
        private final String body;

        Reply(String call, int status, String body) {
            this.call = call;
            this.status = status;
            this.body = body;
        }

        /** Returns the body of a success. The v3 API can report a failure with status 200. */
        String require() throws IOException {
            if (status != 200 || body.matches("(?s)\\{\"code\":[1-9].*")) {
                throw new IOException(call + " answers " + status + ": " + body);
            }
            return body;
        }
    }
}
