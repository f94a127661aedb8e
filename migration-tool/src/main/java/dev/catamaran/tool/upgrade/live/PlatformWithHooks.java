package dev.catamaran.tool.upgrade.live;

import dev.catamaran.tool.upgrade.Platform;
import dev.catamaran.tool.upgrade.StepFailedException;
import dev.catamaran.tool.upgrade.TrafficControl;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A platform whose commands the driver supplies, joined with the operator's hooks. */
public record PlatformWithHooks(Platform platform, ProcessRunner hooks) implements Platform {

    @Override
    public void run(CommandName name, String address)
            throws StepFailedException, InterruptedException {
        (name.isHook() ? hooks : platform).run(name, address);
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        (name.isHook() ? hooks : platform).run(name, address, step);
    }

    @Override
    public CheckResult check(ClusterState cluster, int instances, Set<String> accepted)
            throws InterruptedException {
        return platform.check(cluster, instances, accepted);
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        return platform.logIfEnded(start, address);
    }

    @Override
    public boolean isStopped(String address) throws InterruptedException {
        return platform.isStopped(address);
    }

    @Override
    public Duration extraWriteGap() {
        return platform.extraWriteGap();
    }

    @Override
    public List<String> leftBehind(boolean upgraded) {
        return platform.leftBehind(upgraded);
    }

    @Override
    public TrafficControl traffic() {
        return platform.traffic();
    }

    @Override
    public boolean refusesWhileStopped() {
        return platform.refusesWhileStopped();
    }

    @Override
    public List<String> bootProblems() throws IOException, InterruptedException {
        return platform.bootProblems();
    }

    @Override
    public Optional<String> targetRelease() {
        return platform.targetRelease();
    }

    @Override
    public Set<String> databaseDigests() throws IOException, InterruptedException {
        return platform.databaseDigests();
    }
}
