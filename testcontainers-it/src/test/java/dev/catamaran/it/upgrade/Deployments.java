package dev.catamaran.it.upgrade;

import static dev.catamaran.it.upgrade.ExpectedInstances.PORT;
import static dev.catamaran.it.upgrade.HostsApplications.attempt;

import dev.catamaran.it.server.NacosClient;
import dev.catamaran.it.upgrade.Observation.Kind;
import java.io.IOException;
import java.util.List;

/** Deploys one ephemeral instance after the other, and ends an earlier one each time. */
final class Deployments {
    /** These and two probes end during a long step, and must stay within allow-missing. */
    private static final int AT_ONCE = 3;

    private final Recorder clock = new Recorder();
    private final String protocol;
    private final List<NacosClient> clients;
    private final List<String> services;
    private final int network;
    private final ExpectedInstances expected;
    private int count;

    Deployments(
            String protocol,
            List<NacosClient> clients,
            List<String> services,
            int network,
            ExpectedInstances expected) {
        this.protocol = protocol;
        this.clients = clients;
        this.services = services;
        this.network = network;
        this.expected = expected;
    }

    Observation next() {
        long from = clock.now();
        int number = count++;
        List<String> errors = attempt(() -> register(number));
        if (number >= AT_ONCE) {
            errors.addAll(attempt(() -> deregister(number - AT_ONCE)));
        }
        return new Observation(
                Kind.DEPLOYMENT, from, clock.now(), protocol, ip(number), errors.isEmpty(), errors);
    }

    private void register(int number) throws IOException {
        inTurn(clients, number).registerEphemeral(inTurn(services, number), ip(number), PORT);
        expected.registered(ip(number), clock.now());
    }

    private void deregister(int number) throws IOException {
        expected.deregistering(ip(number));
        inTurn(clients, number).deregisterEphemeral(inTurn(services, number), ip(number), PORT);
        expected.deregistered(ip(number), clock.now());
    }

    private String ip(int number) {
        return ExpectedInstances.ip(network, number);
    }

    private static <T> T inTurn(List<T> all, int number) {
        return all.get(number % all.size());
    }
}
