package dev.catamaran.tool.upgrade;

import dev.catamaran.tool.migrate.Access;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.TrafficControl;
import dev.catamaran.tool.upgrade.settings.SettingsControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;

/**
 * Passes the driver's calls to a real platform, and tells the simulation of commands and fences.
 */
record ObservedPlatform(
        Platform real,
        SimulatedCluster cluster,
        SimulatedProcesses processes,
        Faults faults,
        List<String> order)
        implements Platform {

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        cluster.commands.add(name.key() + " " + address);
        // a set-up may take another port in each run
        faults.beginCommand(name.key() + " " + address.substring(0, address.lastIndexOf(':')));
        try {
            processes.write();
            real.run(name, address, step);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            faults.endCommand();
            faults.requireAlive();
        }
        if (name == CommandName.BACKUP_RUNNING || name == CommandName.BACKUP_HOME) {
            cluster.machine(address).backedUp = true;
        }
        cluster.advance(1_000);
    }

    @Override
    public void finishStart(CommandName start, String address, Step step)
            throws StepFailedException, InterruptedException {
        real.finishStart(start, address, step);
    }

    @Override
    public void resumeRoll(Step step) throws StepFailedException, InterruptedException {
        real.resumeRoll(step);
    }

    @Override
    public Optional<String> logIfEnded(CommandName start, String address)
            throws InterruptedException {
        // only a command ends a simulated process, and these polls would take most of a run's time
        return processes.runs(address) && faults.repeatsPoll()
                ? Optional.empty()
                : real.logIfEnded(start, address);
    }

    @Override
    public PlatformInspector inspector() {
        return (PlatformInspector)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {PlatformInspector.class},
                        (proxy, method, arguments) -> {
                            try {
                                return switch (method.getName()) {
                                    // the simulated cluster has one thread
                                    case "hasSeparateMachines", "runsCommandsSideBySide" -> false;
                                    // the script waits in real time, and LiveSettingsScriptTest
                                    // runs it
                                    case "settingsControl" ->
                                            real.inspector()
                                                            .settingsControl()
                                                            .equals(SettingsControl.NONE)
                                                    ? SettingsControl.NONE
                                                    : cluster.settings;
                                    // each call would add a process to every command of every run
                                    case "saveProgress", "readProgress" ->
                                            method.invoke(cluster, arguments);
                                    case "rollOrder" ->
                                            order.isEmpty() ? real.inspector().rollOrder() : order;
                                    case "traffic" -> observe(real.inspector().traffic());
                                    default -> method.invoke(real.inspector(), arguments);
                                };
                            } catch (InvocationTargetException e) {
                                faults.requireAlive();
                                throw e.getCause();
                            }
                        });
    }

    private TrafficControl observe(TrafficControl traffic) {
        return traffic.equals(TrafficControl.NONE)
                ? traffic
                : new ObservedTraffic(traffic, cluster.restarts);
    }

    private record ObservedTraffic(TrafficControl real, SimulatedRestarts restarts)
            implements TrafficControl {
        @Override
        public boolean restrict(String address, Access access)
                throws IOException, InterruptedException {
            if (access == Access.EVERYONE) {
                restarts.opening.add(address);
            }
            boolean inForce = real.restrict(address, access);
            restarts.opening.remove(address);
            restarts.setAccess(address, inForce ? access : Access.EVERYONE);
            return inForce;
        }

        @Override
        public boolean isRestricted(String address) throws IOException, InterruptedException {
            boolean restricted = real.isRestricted(address);
            // only the platform knows whether the opening took effect before the kill
            if (!restricted && restarts.opening.remove(address)) {
                restarts.setAccess(address, Access.EVERYONE);
            }
            return restricted;
        }

        @Override
        public boolean sendLater(String address, Timer timer)
                throws IOException, InterruptedException {
            // a renewal of the checks' timer would add a process to every command of every run
            return (timer.name().equals(Timer.CHECKS) || real.sendLater(address, timer))
                    && restarts.sendLater(address, timer);
        }

        @Override
        public boolean filters(String address) {
            return real.filters(address);
        }

        @Override
        public List<Finding> obstacles() throws InterruptedException {
            return real.obstacles();
        }

        @Override
        public List<String> describe() throws InterruptedException {
            return real.describe();
        }
    }
}
