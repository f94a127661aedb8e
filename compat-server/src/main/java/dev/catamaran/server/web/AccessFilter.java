package dev.catamaran.server.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.auth.AccessDenied;
import dev.catamaran.server.auth.AccessRules;
import dev.catamaran.server.auth.Action;
import dev.catamaran.server.auth.AuthSettings;
import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.auth.Credentials;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.identity.SourceAddress;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.ops.Callers;
import dev.catamaran.server.ops.ClusterSwitches;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.hc.core5.http.NameValuePair;
import org.apache.hc.core5.net.WWWFormCodec;
import org.springframework.web.servlet.HandlerExceptionResolver;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Applies {@link AccessRules} to the member's own routes. Relayed calls are checked upstream. */
public final class AccessFilter implements Filter {

    /** The request attribute that says whether the caller may write the service that it reads. */
    private static final String MAY_WRITE = AccessFilter.class.getName() + ".mayWrite";

    /** The request attribute with the namespace that the caller of a list may read. */
    private static final String NAMESPACE = AccessFilter.class.getName() + ".namespace";

    private final Authenticator authenticator;
    private final AuthSettings settings;
    private final Map<String, String> identity;
    private final Supplier<List<String>> members;
    private final PeerRefusals refusals;
    private final HandlerExceptionResolver errors;

    /** The error body of a Nacos server, which its console and clients read. */
    private record ErrorBody(
            String timestamp, int status, String error, String message, String path) {}

    /**
     * A filter.
     *
     * @param identity the header that proves membership; empty if none is configured
     * @param members the addresses of all members
     */
    public AccessFilter(
            Authenticator authenticator,
            Map<String, String> identity,
            Supplier<List<String>> members,
            PeerRefusals refusals,
            HandlerExceptionResolver errors) {
        this.refusals = refusals;
        this.authenticator = authenticator;
        this.settings = authenticator.settings();
        this.identity = Map.copyOf(identity);
        this.members = members;
        this.errors = errors;
    }

    @Override
    public void doFilter(
            ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) servletRequest;
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        try {
            check(request);
        } catch (AccessDenied denied) {
            if (denied.status() == AccessDenied.FORBIDDEN && hasServerAgent(request)) {
                refusals.add(
                        request.getRemoteAddr(),
                        request.getServletPath(),
                        "it shows neither this member's server identity nor a valid login: "
                                + denied.reason(),
                        "give this member the server identity and the token secret with which that"
                                + " server runs");
            }
            String error =
                    denied.status() == AccessDenied.FORBIDDEN ? "Forbidden" : "Service Unavailable";
            ErrorBody body =
                    new ErrorBody(
                            Instant.now().toString(),
                            denied.status(),
                            error,
                            denied.reason(),
                            request.getRequestURI());
            AsyncResponse.send(
                    request,
                    response,
                    CompletableFuture.completedFuture(
                            Responses.json(
                                    denied.status(),
                                    JsonMapper.shared().writeValueAsString(body))));
            return;
        } catch (RuntimeException badParameter) {
            if (errors.resolveException(request, response, null, badParameter) == null) {
                throw badParameter;
            }
            return;
        }
        chain.doFilter(request, response);
    }

    private void check(HttpServletRequest request) {
        AccessRules.Rule rule = rule(request);
        if ((rule == AccessRules.Rule.ORDER
                        || request.getServletPath().startsWith("/catamaran/v1/"))
                && isFromOtherSite(request)) {
            throw AccessDenied.because(
                    "a page of another origin made this call; send it from a script, or from this"
                            + " member's own pages. A proxy must pass on Host with its port (nginx:"
                            + " $http_host)");
        }
        boolean guarded =
                settings.enabled()
                        ? rule != AccessRules.Rule.OPEN
                        : rule == AccessRules.Rule.ORDER
                                && settings.adminToken().isPresent()
                                && !(settings.isJobToken() && wasOpenInNacos(request));
        if (!guarded || isFromMember(request)) {
            return;
        }
        switch (rule) {
            case LOGIN ->
                    authenticator.requireLogin(
                            Optional.ofNullable(request.getHeader("Authorization"))
                                    .flatMap(Credentials::ofBasic)
                                    .orElseGet(() -> credentials(request)));
            case READ ->
                    request.setAttribute(
                            MAY_WRITE,
                            authenticator.require(
                                    credentials(request), service(request), Action.READ));
            case LIST -> {
                ServiceKey scope = namespace(request);
                authenticator.require(credentials(request), scope, Action.READ);
                request.setAttribute(NAMESPACE, scope.namespace());
            }
            case WRITE ->
                    authenticator.require(credentials(request), service(request), Action.WRITE);
            default -> Callers.proved(request, authenticator.requireAdmin(credentials(request)));
        }
    }

    /** Scripts and peers go on calling Nacos's routes, except for the switch that finalizes. */
    private static boolean wasOpenInNacos(HttpServletRequest request) {
        String path = request.getServletPath();
        return !path.startsWith("/catamaran/")
                && (!path.contains("/switches")
                        || ClusterSwitches.has(
                                requireNonNullElse(request.getParameter("entry"), "")));
    }

    private static AccessRules.Rule rule(HttpServletRequest request) {
        String path = request.getServletPath();
        // this GET changes something
        if (path.endsWith("/push/state")
                && query(request, "reset").filter(reset -> !reset.equals("false")).isPresent()) {
            return AccessRules.Rule.ORDER;
        }
        return AccessRules.find(request.getMethod(), path).orElse(AccessRules.Rule.ORDER);
    }

    /** A browser sends no {@code Origin} with an image or a link, but says where they came from. */
    private static boolean isFromOtherSite(HttpServletRequest request) {
        String origin = request.getHeader("Origin");
        String site = request.getHeader("Sec-Fetch-Site");
        // no page can set this header, and a proxy may have dropped the port from Host
        if ("same-origin".equals(site)) {
            return false;
        }
        if (origin == null) {
            return "cross-site".equals(site) || "same-site".equals(site);
        }
        String host = origin.replaceFirst("^https?://", "");
        return !host.equalsIgnoreCase(request.getHeader("Host"))
                && !host.equalsIgnoreCase(request.getHeader("X-Forwarded-Host"));
    }

    /**
     * Nacos takes the identity from anywhere, although many clusters keep the one that it shipped.
     */
    private boolean isFromMember(HttpServletRequest request) {
        boolean identified =
                !identity.isEmpty()
                        && identity.entrySet().stream()
                                .allMatch(
                                        pair ->
                                                Authenticator.isSameSecret(
                                                        pair.getValue(),
                                                        requireNonNullElse(
                                                                request.getHeader(pair.getKey()),
                                                                "")));
        boolean trustedAgent =
                settings.enabled() && settings.trustsServerAgent() && hasServerAgent(request);
        return (identified || trustedAgent)
                && !SourceAddress.membersAt(members.get(), request.getRemoteAddr()).isEmpty();
    }

    /**
     * Only the first user agent counts, as in Nacos. When 1.3 forwards a client's call it adds its
     * own after the client's, and leaves it to the receiver to check the client's login.
     */
    static boolean hasServerAgent(HttpServletRequest request) {
        return requireNonNullElse(request.getHeader("User-Agent"), "").startsWith("Nacos-Server");
    }

    /**
     * Only naming routes have forms; elsewhere, asking for a parameter would consume a JSON body.
     */
    private static Credentials credentials(HttpServletRequest request) {
        Function<String, Optional<String>> parameters =
                request.getServletPath().startsWith("/ns/", "/nacos/v1".length())
                        ? name -> Optional.ofNullable(request.getParameter(name))
                        : name -> query(request, name);
        return Credentials.of(
                name ->
                        Optional.ofNullable(request.getHeader(name))
                                .filter(value -> !value.isBlank())
                                .or(() -> parameters.apply(name)));
    }

    private static Optional<String> query(HttpServletRequest request, String name) {
        return WWWFormCodec.parse(requireNonNullElse(request.getQueryString(), ""), UTF_8).stream()
                .filter(pair -> pair.getName().equals(name) && pair.getValue() != null)
                .map(NameValuePair::getValue)
                .findFirst();
    }

    /** The service that the handler will act on, read as the handler reads it. */
    private static ServiceKey service(HttpServletRequest request) {
        Params params = new Params(request);
        Params named =
                request.getServletPath().startsWith("/nacos/v1/ns/api/")
                        ? params.renamed("dom", "serviceName")
                        : params;
        return named.find("serviceName").isPresent()
                ? named.service()
                : new ServiceKey(params.namespace(), "*", "*");
    }

    /** Only the list of services keeps to the group that the call names. */
    private static ServiceKey namespace(HttpServletRequest request) {
        Params params = new Params(request);
        return new ServiceKey(
                params.namespace(),
                request.getServletPath().endsWith("/ns/service/list")
                        ? params.text("groupName", "*")
                        : "*",
                "*");
    }

    /** Whether a list may show a service: after a login, only those of the checked namespace. */
    public static boolean mayList(HttpServletRequest request, ServiceKey service) {
        Object checked = request.getAttribute(NAMESPACE);
        return checked == null || checked.equals(service.namespace());
    }

    /**
     * Hides the passwords of health checkers in an answer unless the caller may write the service.
     */
    public static <T extends JsonNode> T withoutSecrets(HttpServletRequest request, T answer) {
        answer.findValues("healthChecker").forEach(checker -> withoutPassword(request, checker));
        return answer;
    }

    /** The same for one health checker. */
    public static <T extends JsonNode> T withoutPassword(HttpServletRequest request, T checker) {
        if (checker instanceof ObjectNode object
                && object.has("pwd")
                && request.getAttribute(MAY_WRITE) instanceof BooleanSupplier mayWrite
                && !mayWrite.getAsBoolean()) {
            object.put("pwd", "***");
        }
        return checker;
    }
}
