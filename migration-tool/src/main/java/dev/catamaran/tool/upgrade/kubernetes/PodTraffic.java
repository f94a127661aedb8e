package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.Way;
import dev.catamaran.tool.upgrade.traffic.PacketFilter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Keeps clients away from a pod by two means: it leaves the Services, and it gets a packet filter
 * where the cluster allows one.
 */
final class PodTraffic implements TrafficControl {

    private static final String WITHOUT_FILTER =
            "Without a packet filter, some HTTP naming writes fail at each stop, clients that name"
                + " pods can read old configs, and an acknowledged write can be lost. Beside Nacos"
                + " 1.x, each replacement also takes up to three minutes longer.";

    private final UpgradeFile file;
    private final ServiceEndpoints services;
    private final PodNetworks networks;
    private final PacketFilter filter;

    PodTraffic(UpgradeFile file, ServiceEndpoints services, PodNetworks networks) {
        this.file = file;
        this.services = services;
        this.networks = networks;
        this.filter = new PacketFilter(file, networks);
    }

    @Override
    public boolean restrict(String address, Access access)
            throws IOException, InterruptedException {
        // a Service must never lead to a pod that refuses its clients
        if (access != Access.EVERYONE) {
            boolean leftServices = setServing(address, false);
            return filter(address, access) || leftServices;
        }
        boolean filtered = false;
        try {
            // a pod without the container has no rules, or only some that expire
            filtered = networks.hasContainer(address) && filter(address, access);
        } finally {
            filtered |= setServing(address, true);
        }
        return filtered;
    }

    @Override
    public boolean isRestricted(String address) throws IOException, InterruptedException {
        return (file.way() != Way.SINGLE && services.selectsLabel())
                || (networks.hasContainer(address) && filter.isRestricted(address));
    }

    /** A selector does not expire if the driver dies, and a single server has no substitute. */
    private boolean setServing(String address, boolean serves)
            throws IOException, InterruptedException {
        return file.way() != Way.SINGLE && services.setServing(address, serves);
    }

    private boolean filter(String address, Access access) throws IOException, InterruptedException {
        if (!file.packetFilter()) {
            return false;
        }
        Optional<String> pod = networks.runningPod(address).map(Pod::uid);
        try {
            if (access != Access.EVERYONE) {
                networks.startContainers();
            }
            return filter.restrict(address, access);
        } catch (IOException e) {
            if (networks.runningPod(address).map(Pod::uid).equals(pod)) {
                throw e;
            }
            // the pod was deleted meanwhile, and the next renewal gives its successor the rules
            return false;
        }
    }

    @Override
    public boolean canDelayWrites(String address) {
        return filter.canDelayWrites(address);
    }

    @Override
    public void delayWrites(Duration time) throws IOException, InterruptedException {
        for (String address : file.addresses()) {
            if (time.isZero() && !networks.hasContainer(address)) {
                // the rules expire within seconds, sooner than a container would start
                return;
            }
        }
        filter.delayWrites(time);
    }

    @Override
    public boolean sendLater(String address, String request)
            throws IOException, InterruptedException {
        return filter.sendLater(address, request);
    }

    @Override
    public List<String> describe() throws InterruptedException {
        List<String> notes = new ArrayList<>();
        try {
            List<String> names = file.way() == Way.SINGLE ? List.of() : services.names();
            if (!names.isEmpty()) {
                notes.add(
                        ROUTINE
                                + "the Services %s also select the label %s, which only the other pods have."
                                        .formatted(names, ServiceEndpoints.LABEL));
            }
            Optional<String> obstacle = networks.obstacle();
            if (obstacle.isPresent()) {
                notes.add(
                        "The pods get no packet filter, because %s. %s"
                                .formatted(obstacle.get(), WITHOUT_FILTER));
            } else {
                notes.add(
                        ROUTINE
                                + "nftables rules in its pod refuse its clients. Each pod gets an"
                                + " ephemeral container with NET_ADMIN for that, which ends when it"
                                + " is idle. packet-filter: false turns this off.");
                notes.addAll(PacketFilter.describeDelay(file, file.delayWrites()));
            }
        } catch (IOException e) {
            notes.add("The Services or pods cannot be read: " + e.getMessage());
        }
        return notes;
    }
}
