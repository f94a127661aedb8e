package dev.catamaran.tool.upgrade.route;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.release.Strategy;
import dev.catamaran.tool.release.UpgradePolicy;
import dev.catamaran.tool.release.UpgradePolicy.Run;
import dev.catamaran.tool.upgrade.file.Deployment;
import dev.catamaran.tool.upgrade.file.TargetPlugins;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.job.EarlierJournal;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The jobs by which an upgrade file leads to its last release, in their order. Pure. */
public record Route(List<Leg> legs) {

    /** Reads the release in an archive or image; empty if that fails. */
    public interface Releases {
        Optional<MemberVersion> in(String artifact) throws InterruptedException;
    }

    /**
     * The job of a route that a verb concerns.
     *
     * @param file its {@code then} has the jobs that follow
     * @param accepted what the operator has accepted for that job, or for one before it
     */
    public record Due(UpgradeFile file, Set<String> accepted) {}

    /**
     * Finds the job that is due.
     *
     * @param open the unfinished job that the verb may continue
     * @param ended the cluster's last upgrade that has ended, whose archive may be gone
     * @param goesOn whether the verb upgrades, and so concerns the next job of the route
     */
    public static Due due(
            UpgradeFile file,
            Supplier<ClusterState> servers,
            Releases releases,
            Optional<JobProgress> open,
            Optional<JobSpec> ended,
            boolean goesOn)
            throws InterruptedException {
        Optional<JobSpec> job = open.map(JobProgress::spec);
        Set<String> accepted = new TreeSet<>(job.map(JobSpec::accepted).orElse(Set.of()));
        if (file.then().isEmpty() && file.via().isEmpty()) {
            return new Due(file, accepted);
        }

        ClusterState cluster = servers.get();
        Route route =
                of(
                        file,
                        job.flatMap(one -> MemberVersion.parse(one.from()))
                                .or(cluster::oldestRelease),
                        releases);
        Leg leg =
                job.flatMap(route::legOf)
                        .orElseGet(
                                () ->
                                        goesOn
                                                ? route.next(cluster, ended)
                                                : route.last(cluster, ended));
        int position = route.legs.indexOf(leg);
        if (goesOn
                && ended.flatMap(route::legOf)
                        .filter(done -> route.legs.indexOf(done) < position)
                        .isPresent()) {
            accepted.addAll(ended.get().accepted());
        }
        List<String> passed =
                open.filter(EarlierJournal::passesOtherReleases).isPresent()
                        ? file.via()
                        : List.of();
        List<TargetPlugins> later =
                route.legs.stream().skip(position + 1L).map(Leg::target).toList();
        return new Due(file.forJob(leg.strategy(), leg.target(), passed, later), accepted);
    }

    /**
     * The route of a file. It passes a release of {@code via} only if the target cannot be reached
     * without it.
     *
     * @param oldest the earliest release that runs
     */
    static Route of(UpgradeFile file, Optional<MemberVersion> oldest, Releases releases)
            throws InterruptedException {
        List<Leg> legs = new ArrayList<>();
        Strategy strategy = file.strategy();
        for (TargetPlugins target : file.targets()) {
            legs.add(new Leg(strategy, target, releases.in(target.release())));
            strategy = strategy.next();
        }
        Optional<MemberVersion> target = legs.get(0).release();
        if (oldest.isPresent()
                && target.isPresent()
                && file.deployment().filter(Deployment::takesSeveralJobs).isPresent()) {
            List<Leg> spare = new ArrayList<>();
            for (String artifact : file.via()) {
                spare.add(
                        new Leg(
                                file.strategy(),
                                new TargetPlugins(artifact, List.of()),
                                releases.in(artifact)));
            }
            List<MemberVersion> available =
                    spare.stream().flatMap(leg -> leg.release().stream()).toList();
            List<Run> runs =
                    UpgradePolicy.route(file.strategy(), oldest.get(), target.get(), available);
            for (int i = 0; i < runs.size() - 1; i++) {
                Optional<MemberVersion> hop = Optional.of(runs.get(i).to());
                legs.add(
                        i,
                        spare.stream()
                                .filter(leg -> leg.release().equals(hop))
                                .findFirst()
                                .orElseThrow());
            }
        }
        return new Route(legs);
    }

    /** The leg of a job that the journal has; empty if the file no longer leads there. */
    private Optional<Leg> legOf(JobSpec job) {
        Predicate<Leg> named = leg -> leg.artifact().equals(job.artifact());
        Predicate<Leg> sameRelease =
                leg ->
                        job.strategy().hasMembers()
                                ? leg.strategy().hasMembers()
                                : leg.release()
                                        .map(MemberVersion::text)
                                        .equals(Optional.of(job.to()));
        return legs.stream()
                .filter(named)
                .findFirst()
                .or(() -> legs.stream().filter(sameRelease).findFirst());
    }

    /** The leg that an upgrade takes now; the last one if all have ended. */
    private Leg next(ClusterState cluster, Optional<JobSpec> ended) {
        int next = 0;
        for (int i = 0; i < legs.size() - 1; i++) {
            Optional<MemberVersion> release = releaseOf(legs.get(i), ended);
            // a later release on any server shows that the next job has begun
            if (release.isPresent()
                    && (cluster.where(node -> node.runsAtLeast(release.get().text())).size()
                                    == cluster.nodes().size()
                            || cluster.newestRelease()
                                    .filter(newest -> newest.compareTo(release.get()) > 0)
                                    .isPresent())) {
                next = i + 1;
            }
        }
        return legs.get(next);
    }

    /**
     * The leg that has brought the newest running release, for the other verbs; else the next one.
     */
    private Leg last(ClusterState cluster, Optional<JobSpec> ended) {
        Optional<MemberVersion> newest = cluster.newestRelease();
        return legs.stream()
                .filter(
                        leg ->
                                newest.isPresent()
                                        && releaseOf(leg, ended)
                                                .filter(one -> one.compareTo(newest.get()) == 0)
                                                .isPresent())
                .findFirst()
                .or(() -> ended.filter(any -> newest.isEmpty()).flatMap(this::legOf))
                .orElseGet(() -> next(cluster, ended));
    }

    private static Optional<MemberVersion> releaseOf(Leg leg, Optional<JobSpec> ended) {
        return leg.release()
                .or(
                        () ->
                                ended.filter(job -> job.artifact().equals(leg.artifact()))
                                        .flatMap(job -> MemberVersion.parse(job.to())));
    }

    /** Why a run cannot go between its releases, or needs the operator's consent to that. */
    public static Optional<Finding> obstacle(Run run, Set<String> accepted) {
        return UpgradePolicy.obstacle(run)
                .map(Finding::noWay)
                .or(
                        () ->
                                UpgradePolicy.untested(run.strategy(), run.to())
                                        .filter(one -> !accepted.contains(one.id()))
                                        .map(
                                                one ->
                                                        new Finding(
                                                                "",
                                                                one.id(),
                                                                one.reason(),
                                                                one.remedy())));
    }
}
