package dev.catamaran.tool.upgrade.route;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import java.util.Optional;

/**
 * One job of a route.
 *
 * @param release the one in the target's archive or image; empty if it has not been read
 */
public record Leg(Strategy strategy, TargetPlugins target, Optional<MemberVersion> release) {

    public String artifact() {
        return target.release();
    }
}
