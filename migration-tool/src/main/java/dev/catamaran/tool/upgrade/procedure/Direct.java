package dev.catamaran.tool.upgrade.procedure;

import dev.catamaran.tool.upgrade.check.AdminLoginCheck;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.job.JobSpec.Database;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.plan.Step.Kind;
import dev.catamaran.tool.upgrade.plan.Stores;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.restart.DoubleWrite;
import dev.catamaran.tool.upgrade.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What the strategies share in which one Nacos release directly replaces another. */
abstract class Direct extends Upgrade {

    static final Task CLOSE_DOUBLE_WRITE =
            Task.gated(
                            Kind.DOUBLE_WRITE,
                            run -> new DoubleWrite(run.observer()).close(run.job(), run.gate()))
                    .confirmed();

    /** The steps that replace this many servers. */
    abstract List<Step> replacements(String from, String to, int servers);

    /** Why the strategy does not fit the servers, whatever their target. */
    abstract Optional<Finding> misfit(ClusterState cluster);

    @Override
    public List<Finding> obstacles(ClusterState cluster, UpgradeFile file) {
        return cluster.oldestRelease().flatMap(any -> misfit(cluster)).stream().toList();
    }

    @Override
    List<Step> steps(Planning planning, ClusterState cluster, JobSpec spec)
            throws StepFailedException, InterruptedException {
        Observer observer = planning.observer();
        // also offline: after a cold start, Nacos 2.0 would copy its older 1.x store over the other
        boolean writesTwice =
                !planning.file().replacement().isSingleServer()
                        && !observer
                                .retry(
                                        "the state of the double write",
                                        new DoubleWrite(observer)::stores)
                                .values()
                                .stream()
                                .allMatch(Stores::isClosed);
        int servers = cluster.where(node -> node.runsBefore(spec.to())).size();
        List<Step> steps = outline(spec.from(), spec.to(), servers, spec.database(), writesTwice);
        if (cluster.awaitsFirstNacos3(spec.to())
                && new AdminLoginCheck(observer, spec.accepted())
                        .applies(
                                cluster,
                                spec.to(),
                                observer.retry("the servers' security", observer::security))) {
            // the trial needs that login already
            steps.add(
                    steps.indexOf(new Step(Kind.PROVE, 0, spec.from(), spec.to())),
                    new Step(Kind.ADMIN_LOGIN, 0, spec.from(), spec.to()));
        }
        return steps;
    }

    List<Step> outline(
            String from, String to, int servers, Database database, boolean writesTwice) {
        List<Step> steps = new ArrayList<>();
        Consumer<Kind> add = kind -> steps.add(new Step(kind, 0, from, to));
        add.accept(Kind.PREFLIGHT);
        add.accept(database == Database.OTHER ? Kind.EXPORT : Kind.BACKUP);
        if (database == Database.MYSQL) {
            add.accept(Kind.SCHEMA);
        }
        add.accept(Kind.PROVE);
        if (writesTwice) {
            add.accept(Kind.DOUBLE_WRITE);
        }
        steps.addAll(replacements(from, to, servers));
        add.accept(Kind.COMPARE);
        return steps;
    }

    /** The rollback of a job that has replaced no server, which only releases what that holds. */
    static JobProgress releaseOnly(
            Planning planning, ClusterState cluster, Optional<JobProgress> upgrade) {
        String release = cluster.nodes().get(0).version();
        return withStepsBack(
                planning, upgrade, List.of(new Step(Kind.PREFLIGHT, 0, release, release)));
    }

    /** Whether this run takes over a job that has left only its lock, and one release. */
    static boolean inheritsOnlyLock(Planning planning, ClusterState cluster) {
        return cluster.runsOneRelease()
                && planning.known().isEmpty()
                && planning.takesOver()
                && !planning.observer().locks().isEmpty();
    }
}
