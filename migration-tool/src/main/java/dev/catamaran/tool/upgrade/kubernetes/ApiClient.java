package dev.catamaran.tool.upgrade.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.catamaran.tool.live.HttpClientFactory;
import dev.catamaran.tool.upgrade.container.ContainerShell;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.kubernetes.api.ExecSession;
import dev.catamaran.tool.upgrade.kubernetes.api.Json;
import dev.catamaran.tool.upgrade.kubernetes.api.Kind;
import dev.catamaran.tool.upgrade.traffic.Bash;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.util.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls the API server from the driver's pod, as its service account. The image has no kubectl,
 * whose version would have to fit the cluster's.
 */
class ApiClient implements ObjectReader {

    private static final Path ACCOUNT = Path.of("/var/run/secrets/kubernetes.io/serviceaccount");
    private static final Timeout LIMIT = Timeout.ofSeconds(15);
    private static final Duration SCRIPT_LIMIT = Duration.ofSeconds(20);

    /** Every call can be repeated, so a busy or restarting API server is waited for. */
    private static final RetryPolicy<Response> RETRY =
            RetryPolicy.<Response>builder()
                    .handle(IOException.class)
                    .handleResultIf(one -> one.statusCode() == 429 || one.statusCode() >= 500)
                    .withBackoff(Duration.ofMillis(250), Duration.ofSeconds(4))
                    .withMaxAttempts(6)
                    .build();

    record Response(String request, int statusCode, String body) {}

    private final CloseableHttpClient http;
    private final Supplier<WebSocket.Builder> webSockets;
    private final URI server;
    private final Path token;
    private final String namespace;
    private final Kubernetes target;
    private final Duration execLimit;

    ApiClient(SSLContext tls, URI server, Path token, Kubernetes target, Duration execLimit) {
        this.target = target;
        this.execLimit = execLimit;
        HttpClientFactory factory = new HttpClientFactory(LIMIT, LIMIT);
        this.http = factory.http1(tls).disableRedirectHandling().build();
        this.webSockets = factory.webSockets(tls);
        this.server = server;
        this.token = token;
        this.namespace = target.namespace();
    }

    static ApiClient inPod(Kubernetes target, Duration execLimit) throws IOException {
        try (InputStream in = Files.newInputStream(ACCOUNT.resolve("ca.crt"))) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate one :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca" + authorities.size(), one);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            String host = System.getenv().getOrDefault("KUBERNETES_SERVICE_HOST", "");
            String port = System.getenv("KUBERNETES_SERVICE_PORT");
            URI server = URI.create("https://" + inUrl(host) + ":" + port);
            return new ApiClient(tls, server, ACCOUNT.resolve("token"), target, execLimit);
        } catch (GeneralSecurityException e) {
            throw new IOException("the cluster's certificate cannot be used: " + e.getMessage(), e);
        }
    }

    /** A host as it stands in a URL. */
    static String inUrl(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }

    @Override
    public Optional<JsonNode> find(Kind kind, String name)
            throws IOException, InterruptedException {
        if (kind == Kind.POD && isAlias(name)) {
            return podOfDeployment(target.workload());
        }
        Response answer = send("GET", kind.path(namespace, name), "json", "");
        return answer.statusCode() == 404 ? Optional.empty() : Optional.of(Json.parse(ok(answer)));
    }

    /**
     * The pods of a Deployment have changing names, so the driver calls the current one as a
     * StatefulSet would.
     */
    private boolean isAlias(String pod) {
        return target.isDeployment() && pod.equals(target.workload() + "-0");
    }

    private String podPath(String pod) throws IOException, InterruptedException {
        return Kind.POD.path(namespace, isAlias(pod) ? Json.name(get(Kind.POD, pod)) : pod);
    }

    /** Returns a pod as the API server would admit it, without making it. */
    JsonNode tryPod(JsonNode pod) throws IOException, InterruptedException {
        return Json.parse(apply(Kind.POD, pod, "dryRun=All"));
    }

    /** Creates or updates one of the driver's own objects. */
    void apply(Kind kind, JsonNode object) throws IOException, InterruptedException {
        apply(kind, object, "force=true");
    }

    private String apply(Kind kind, JsonNode object, String option)
            throws IOException, InterruptedException {
        String path = kind.path(namespace, Json.name(object)) + "?fieldManager=catamaran&" + option;
        return ok(send("PATCH", path, "apply-patch+yaml", object.toString()));
    }

    /**
     * Sends a JSON Patch, and returns the changed object.
     *
     * @param dryRun whether the API server only says if it would take the change
     */
    JsonNode patch(Kind kind, String name, JsonNode operations, boolean dryRun)
            throws IOException, InterruptedException {
        String query = "?fieldManager=catamaran" + (dryRun ? "&dryRun=All" : "");
        String path = kind.path(namespace, name) + query;
        return Json.parse(ok(send("PATCH", path, "json-patch+json", operations.toString())));
    }

    /** The same for one operation, which is carried out. */
    JsonNode change(Kind kind, String name, JsonNode operation)
            throws IOException, InterruptedException {
        return patch(kind, name, Json.of(List.of(operation)), false);
    }

    /**
     * Gives up the fields that the driver has changed in a workload and its Services. They keep
     * their values, and a server-side apply, such as that of Helm 4, can change them without a
     * conflict.
     */
    void giveUpFields(Workload workload) throws IOException, InterruptedException {
        giveUpFields(workload.kind(), get(workload.kind(), workload.name()));
        for (JsonNode service : workload.ownServices(list(Kind.SERVICE))) {
            giveUpFields(Kind.SERVICE, service);
        }
    }

    private void giveUpFields(Kind kind, JsonNode object) throws IOException, InterruptedException {
        String path = "/metadata/managedFields";
        List<JsonNode> all = Json.list(object, path);
        List<JsonNode> others =
                all.stream()
                        .filter(one -> !Json.text(one, "/manager").equals("catamaran"))
                        .toList();
        if (others.size() < all.size()) {
            change(kind, Json.name(object), Workload.add(path, others));
        }
    }

    /** Adds an ephemeral container to a running pod. It can end, but never be removed. */
    void addEphemeralContainer(Pod pod, JsonNode container, boolean dryRun)
            throws IOException, InterruptedException {
        ObjectNode patch = Json.object();
        patch.withArray("/spec/ephemeralContainers").add(container);
        String path = podPath(pod.name()) + "/ephemeralcontainers" + (dryRun ? "?dryRun=All" : "");
        ok(send("PATCH", path, "strategic-merge-patch+json", patch.toString()));
    }

    /** Deletes an object, if it exists. */
    void delete(Kind kind, String name) throws IOException, InterruptedException {
        Response answer = send("DELETE", kind.path(namespace, name), "json", "");
        if (answer.statusCode() != 404) {
            ok(answer);
        }
    }

    /** Deletes exactly this pod, and never a successor with its name. */
    void delete(Pod pod, int graceSeconds) throws IOException, InterruptedException {
        var options = Json.object().put("gracePeriodSeconds", graceSeconds);
        options.putObject("preconditions").put("uid", pod.uid());
        Response answer =
                send("DELETE", Kind.POD.path(namespace, pod.name()), "json", options.toString());
        if (answer.statusCode() != 404 && answer.statusCode() != 409) {
            ok(answer);
        }
    }

    /** The last lines of a container's log; of its run before the last restart if so asked. */
    String log(String pod, String container, boolean previous)
            throws IOException, InterruptedException {
        String query =
                "/log?tailLines=3000&container=%s&previous=%s".formatted(container, previous);
        return ok(send("GET", podPath(pod) + query, "json", ""));
    }

    ContainerShell shell(String pod, String container) {
        return (script, out) -> exec(pod, container, script, Optional.empty(), out);
    }

    /** A shell for short scripts, which travel on standard input. */
    Bash bash(String pod, String container) {
        return script -> {
            Path input = Files.createTempFile("catamaran-script", ".sh");
            try {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                Files.writeString(input, script);
                exec(pod, container, "bash -s", Optional.of(input), out, SCRIPT_LIMIT);
                return out.toString(UTF_8);
            } finally {
                Files.delete(input);
            }
        };
    }

    Map<String, String> variables(String pod, String container)
            throws IOException, InterruptedException {
        return Workload.parseVariables(shell(pod, container).text(Workload.PRINT_VARIABLES));
    }

    /** Runs a script whose output is not needed. */
    void exec(String pod, String container, String script, Optional<Path> input)
            throws IOException, InterruptedException {
        exec(pod, container, script, input, OutputStream.nullOutputStream());
    }

    /** Runs {@code sh -c SCRIPT} in a container, with a file as its standard input. */
    void exec(String pod, String container, String script, Optional<Path> input, OutputStream out)
            throws IOException, InterruptedException {
        exec(pod, container, script, input, out, execLimit);
    }

    void exec(
            String pod,
            String container,
            String script,
            Optional<Path> input,
            OutputStream out,
            Duration limit)
            throws IOException, InterruptedException {
        // this version of the protocol cannot close standard input
        String whole =
                input.isEmpty()
                        ? script
                        : "head -c %d | {\n%s\n}".formatted(Files.size(input.get()), script);
        String query =
                "/exec?stdout=true&stderr=true&stdin=%s&container=%s&command=sh&command=-c&command=%s"
                        .formatted(input.isPresent(), container, URLEncoder.encode(whole, UTF_8));
        URI uri = URI.create(server.toString().replaceFirst("^http", "ws") + podPath(pod) + query);
        try {
            new ExecSession(out, limit)
                    .run(webSockets.get().header("Authorization", authorization()), uri, input);
        } catch (IOException e) {
            throw new IOException("in %s/%s: %s".formatted(pod, container, e.getMessage()), e);
        }
    }

    Response send(String method, String path, String type, String body)
            throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        try {
            return Failsafe.with(RETRY)
                    .get(() -> sendOnce(method, server.resolve(path), type, body));
        } catch (FailsafeException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            String problem =
                    "the API server does not answer (%s). Check that no NetworkPolicy keeps the"
                            + " driver's pod from it";
            throw new IOException(problem.formatted(e.getCause()), e);
        }
    }

    private Response sendOnce(String method, URI uri, String type, String body) throws IOException {
        ClassicRequestBuilder request =
                ClassicRequestBuilder.create(method)
                        .setUri(uri)
                        .setHeader("Authorization", authorization());
        if (!body.isEmpty()) {
            request.setEntity(body.getBytes(UTF_8), ContentType.create("application/" + type));
        }
        return http.execute(
                request.build(),
                response -> {
                    var entity = response.getEntity();
                    String text = entity == null ? "" : EntityUtils.toString(entity, UTF_8);
                    return new Response(method + " " + uri.getPath(), response.getCode(), text);
                });
    }

    /** The kubelet renews the token in its file. */
    private String authorization() throws IOException {
        return "Bearer " + Files.readString(token).strip();
    }

    private static String ok(Response answer) throws IOException {
        if (answer.statusCode() >= 300) {
            String why =
                    answer.body().startsWith("{")
                            ? Json.text(Json.parse(answer.body()), "/message")
                            : "HTTP " + answer.statusCode();
            throw new IOException("Kubernetes refuses %s: %s".formatted(answer.request(), why));
        }
        return answer.body();
    }
}
