package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.upgrade.file.CommandName;

/**
 * One command for one node.
 *
 * @param command names the log file and the messages
 * @param from the earlier release, by which a platform finds its image or folder; may be empty
 * @param to the same for the later release
 */
public record Request(CommandName command, String address, String from, String to) {

    /**
     * The oldest Java that runs the later release. No release is named where 2.x follows a member.
     */
    public int leastJava() {
        return Trait.NACOS_3.test(to) ? 17 : 8;
    }

    /**
     * Whether a release of this request has a console, whose failure leaves the process running.
     */
    public boolean mayStartHalf() {
        return involvesNacos3();
    }

    public boolean involvesNacos3() {
        return Trait.NACOS_3.test(from) || Trait.NACOS_3.test(to);
    }
}
