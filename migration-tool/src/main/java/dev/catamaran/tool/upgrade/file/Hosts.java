package dev.catamaran.tool.upgrade.file;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of an upgrade file that describes the platform {@code hosts}. Paths on the driver's
 * machine are relative to the file.
 *
 * @param nacos2Archive the distribution to upgrade to, on the driver's machine
 * @param sshConfig a file for {@code ssh -F}
 * @param javaArchives Javas for hosts on which the driver's own does not run
 * @param inPlace whether the target takes the old home and unit, or gets its own
 */
public record Hosts(
        String nacos2Archive,
        Optional<String> sshConfig,
        List<String> javaArchives,
        List<Host> machines,
        boolean inPlace)
        implements Deployment {

    public static final String IN_PLACE = "in-place";
    public static final String SEPARATE = "separate";

    /** Stands for an absent unit. */
    public static final String NONE = "none";

    /**
     * One node. Paths are absolute, on that machine.
     *
     * @param ssh the destination for ssh; empty for the driver's own machine
     * @param home the home of Nacos 1.x, which the member takes over
     * @param user the user that runs the servers
     * @param unit the systemd unit of Nacos 1.x, or {@link #NONE} for a bare {@code startup.sh}
     * @param java a Java 17 or later; one inside {@code dir} is copied there by the driver
     * @param dir holds Catamaran, the saved settings, backups and logs
     * @param nacos2 the home of Nacos 2.x
     * @param heapMb the member's largest heap
     */
    public record Host(
            String address,
            String ssh,
            String home,
            String user,
            String unit,
            String java,
            String dir,
            String nacos2,
            int heapMb) {

        /** The host of its address. */
        public String ip() {
            return ipOf(address);
        }

        /** Who the driver is on that machine, for messages. */
        public String login() {
            return ssh.isEmpty() ? "the current user" : ssh;
        }
    }

    /** The node with this address, or for the companion's address the first node on its host. */
    public Optional<Host> at(String address) {
        Stream<Host> beside = machines.stream().filter(host -> host.ip().equals(ipOf(address)));
        return machines.stream()
                .filter(host -> host.address().equals(address))
                .findFirst()
                .or(beside::findFirst);
    }

    private static String ipOf(String address) {
        return address.substring(0, address.lastIndexOf(':'));
    }

    @Override
    public List<String> programs() {
        return machines.stream()
                .map(host -> host.ssh().isEmpty() ? "setsid" : "ssh")
                .distinct()
                .toList();
    }

    @Override
    public Set<CommandName> idleCommands() {
        return Set.of(CommandName.HAND_BACK);
    }

    @Override
    public Deployment withTarget(String target) {
        return new Hosts(target, sshConfig, javaArchives, machines, inPlace);
    }

    @Override
    public boolean takesSeveralJobs() {
        return inPlace;
    }

    @Override
    public String target() {
        return nacos2Archive;
    }
}
