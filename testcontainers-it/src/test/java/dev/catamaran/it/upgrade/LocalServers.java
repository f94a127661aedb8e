package dev.catamaran.it.upgrade;

import dev.catamaran.it.Distribution;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.ServerCluster;
import dev.catamaran.it.server.ServerNode;
import dev.catamaran.registry.settings.ProcessSettings;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.DataChange;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.Request;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.ServerRole;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A platform whose servers are child processes of the test. The jars on Maven Central come without
 * start scripts, and their database is no MySQL. So it has no trial, backup or change of the
 * schema; the scenarios cover those.
 */
record LocalServers(
        PlatformContext context, ServerCluster cluster, NacosServer old, NacosServer next)
        implements ServerControl {

    private ServerNode at(String address) {
        return cluster.node(cluster.addresses().indexOf(address));
    }

    @Override
    public CheckResult check(ClusterState state, int instances, Set<String> accepted) {
        boolean embedded = !old.settings().containsKey("db.url.0");
        return new CheckResult(
                List.of(), List.of(), List.of(), List.of(target()), embedded, Map.of());
    }

    @Override
    public String target() {
        return next.version();
    }

    @Override
    public Optional<ProcessSettings> savedSettings(String address) {
        return Optional.empty();
    }

    @Override
    public Optional<String> savedRelease(String address, String later) {
        return Optional.of(old.version());
    }

    @Override
    public void stop(Request request, ServerRole server) {
        at(request.address()).stop();
    }

    @Override
    public synchronized void start(Request request, ServerRole server, String variable)
            throws IOException {
        ServerNode node = at(request.address());
        // as on every platform, starting a server that is still starting changes nothing
        if (!node.isAlive()) {
            node.become(server == ServerRole.NEW ? next : old);
            node.start();
        }
    }

    @Override
    public void changeData(
            Request request, DataChange change, List<String> options, Optional<Path> input)
            throws IOException, StepFailedException, InterruptedException {
        List<String> verb = change.verb(at(request.address()).home().toString(), options);
        List<String> command = Distribution.here().tool(verb.toArray(String[]::new));
        context.programs()
                .run(
                        request.command(),
                        request.address(),
                        List.of(command),
                        CommandProcess.Input.of(input));
    }

    @Override
    public Optional<String> logIfEnded(Request request, ServerRole server) {
        return Optional.of(at(request.address()))
                .filter(node -> !node.isAlive())
                .map(ServerNode::tail);
    }

    @Override
    public boolean isStopped(String address) {
        return !at(address).isAlive();
    }

    @Override
    public boolean refusesWhileStopped() {
        return true;
    }

    @Override
    public void prove(Request request) {}

    @Override
    public void backUp(Request request, ServerRole server) {}

    @Override
    public void dumpDatabase(Request request) {}

    @Override
    public void applySchema(Request request, List<String> options) {}

    @Override
    public void convertConfigs(Request request, List<String> options) {}

    @Override
    public Cleanup cleanup() {
        throw new UnsupportedOperationException("the cluster removes its own homes");
    }
}
