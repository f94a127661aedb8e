package dev.catamaran.server.stack.jraft;

import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import java.util.regex.Pattern;

/**
 * Lets a follower fetch a snapshot from a leader with an IPv6 address. JRaft splits the address in
 * a snapshot's URI at its first colon, so the host passes through JRaft under an alias without
 * colons, which {@link MemberChannels} turns back.
 */
final class Ipv6Snapshots extends DefaultJRaftServiceFactory {
    private static final Pattern HOST = Pattern.compile("\\[([0-9A-Fa-f:.]+)]");
    private static final String PREFIX = "ipv6-";
    private static final String SUFFIX = "-host.invalid";

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions options) {
        return new LocalSnapshotStorage(
                options.getSnapshotUri(), options.getSnapshotTempUri(), options.getRaftOptions()) {
            @Override
            public SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions copying) {
                return super.startToCopyFrom(
                        HOST.matcher(uri)
                                .replaceFirst(
                                        host -> PREFIX + host.group(1).replace(':', '-') + SUFFIX),
                        copying);
            }
        };
    }

    /** The address behind an alias; any other host as it is. */
    static String resolve(String host) {
        return host.startsWith(PREFIX) && host.endsWith(SUFFIX)
                ? host.substring(PREFIX.length(), host.length() - SUFFIX.length()).replace('-', ':')
                : host;
    }
}
