package dev.catamaran.server.web.naming;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.catamaran.registry.records.ServiceKey;
import dev.catamaran.server.client.ClientConnection;
import dev.catamaran.server.client.ClientDirectory;
import dev.catamaran.server.client.Subscriber;
import dev.catamaran.server.client.Subscription;
import dev.catamaran.server.naming.BadRequest;
import dev.catamaran.server.naming.Generation;
import dev.catamaran.server.naming.Params;
import dev.catamaran.server.web.Api;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The v2 calls that show who publishes and who subscribes. */
@RestController
@RequestMapping("/nacos/v2/ns/client")
final class ClientController {
    private static final Pattern ADDRESS_ID = Pattern.compile("(.*):(-?\\d+)#(?:true|false)");
    private static final Pattern CONNECTION_ID = Pattern.compile("[^_]*_(.*)_(\\d+)");

    private final ClientDirectory clients;

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Detail(
            String clientId,
            boolean ephemeral,
            String clientType,
            @Nullable String connectType,
            @Nullable String appName,
            @Nullable String version,
            @Nullable String clientIp,
            @Nullable String clientPort) {}

    record Registered(String ip, int port, String cluster) {}

    record Published(
            String namespace, String group, String serviceName, Registered registeredInstance) {}

    record SubscriberInfo(String app, String agent, String addr) {}

    record Subscribed(
            String namespace, String group, String serviceName, SubscriberInfo subscriberInfo) {}

    record Publisher(String ip, int port, String cluster, String clientId) {}

    record SubscriberAddress(String clientId, String ip, int port) {}

    ClientController(ClientDirectory clients) {
        this.clients = clients;
    }

    private String clientId(HttpServletRequest request) {
        String id = new Params(request).required("clientId");
        if (!clients.ids().contains(id)) {
            throw BadRequest.notFound("clientId [ " + id + " ] not exist", Generation.V2);
        }
        return id;
    }

    @GetMapping("/list")
    ResponseEntity<String> list() {
        return Api.V2.data(clients.ids());
    }

    @GetMapping
    ResponseEntity<String> detail(HttpServletRequest request) {
        String id = clientId(request);
        Matcher address = ADDRESS_ID.matcher(id);
        if (address.matches()) {
            return Api.V2.data(
                    new Detail(
                            id,
                            !ClientDirectory.isPersistent(id),
                            "ipPort",
                            null,
                            null,
                            null,
                            address.group(1),
                            address.group(2)));
        }
        Optional<Subscriber> local = clients.connection(id).map(ClientConnection::client);
        Optional<Matcher> parts = Optional.of(CONNECTION_ID.matcher(id)).filter(Matcher::matches);
        return Api.V2.data(
                new Detail(
                        id,
                        true,
                        "connection",
                        "GRPC",
                        local.map(Subscriber::app).orElse(null),
                        local.map(Subscriber::agent).orElse(null),
                        parts.map(found -> found.group(1)).orElse(null),
                        parts.map(found -> found.group(2)).orElse(null)));
    }

    @GetMapping("/publish/list")
    ResponseEntity<String> published(HttpServletRequest request) {
        return Api.V2.data(
                clients.publishedBy(clientId(request)).stream()
                        .map(
                                key ->
                                        new Published(
                                                key.service().namespace(),
                                                key.service().group(),
                                                key.service().name(),
                                                new Registered(
                                                        key.ip(), key.port(), key.cluster())))
                        .toList());
    }

    @GetMapping("/subscribe/list")
    ResponseEntity<String> subscribed(HttpServletRequest request) {
        String id = clientId(request);
        return Api.V2.data(
                clients.subscriptions()
                        .filter(one -> one.client().equals(id))
                        .map(one -> subscribed(one.value()))
                        .toList());
    }

    private static Subscribed subscribed(Subscription subscription) {
        ServiceKey key = subscription.service();
        Subscriber client = subscription.subscriber();
        String address = client.port() == 0 ? client.ip() : client.ip() + ":" + client.port();
        return new Subscribed(
                key.namespace(),
                key.group(),
                key.name(),
                new SubscriberInfo(client.app(), client.agent(), address));
    }

    @GetMapping("/service/publisher/list")
    ResponseEntity<String> publishers(HttpServletRequest request) {
        Params params = new Params(request);
        return Api.V2.data(
                clients.publishers(params.service()).stream()
                        .map(
                                one ->
                                        new Publisher(
                                                one.value().ip(),
                                                one.value().port(),
                                                one.value().cluster(),
                                                one.client()))
                        .filter(one -> isWanted(params, one.ip(), one.port()))
                        .toList());
    }

    @GetMapping("/service/subscriber/list")
    ResponseEntity<String> subscribers(HttpServletRequest request) {
        Params params = new Params(request);
        ServiceKey service = params.service();
        return Api.V2.data(
                clients.subscriptions()
                        .filter(one -> one.value().service().equals(service))
                        .map(
                                one ->
                                        new SubscriberAddress(
                                                one.client(),
                                                one.value().subscriber().ip(),
                                                one.value().subscriber().port()))
                        .filter(one -> isWanted(params, one.ip(), one.port()))
                        .distinct()
                        .toList());
    }

    private static boolean isWanted(Params params, String ip, int port) {
        return params.text("ip", ip).equals(ip) && params.whole("port", port) == port;
    }
}
