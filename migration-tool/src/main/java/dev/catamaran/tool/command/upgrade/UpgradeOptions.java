package dev.catamaran.tool.command.upgrade;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.command.common.AdminLogin;
import dev.catamaran.tool.command.common.ToolVersion;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.upgrade.compose.ComposePlatform;
import dev.catamaran.tool.upgrade.docker.DockerPlatform;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.file.Deployment;
import dev.catamaran.tool.upgrade.file.DockerRun;
import dev.catamaran.tool.upgrade.file.EngineDeployment;
import dev.catamaran.tool.upgrade.file.InvalidFileException;
import dev.catamaran.tool.upgrade.file.Kubernetes;
import dev.catamaran.tool.upgrade.file.UpgradeFile;
import dev.catamaran.tool.upgrade.file.UpgradeFileReader;
import dev.catamaran.tool.upgrade.hosts.HostsPlatform;
import dev.catamaran.tool.upgrade.job.JobProgress;
import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.kubernetes.JobLauncher;
import dev.catamaran.tool.upgrade.kubernetes.KubernetesPlatform;
import dev.catamaran.tool.upgrade.language.Language;
import dev.catamaran.tool.upgrade.live.DriverLogin;
import dev.catamaran.tool.upgrade.live.HttpCluster;
import dev.catamaran.tool.upgrade.live.UpgradeJob;
import dev.catamaran.tool.upgrade.observer.Observer;
import dev.catamaran.tool.upgrade.plan.Finding;
import dev.catamaran.tool.upgrade.platform.Cleanup;
import dev.catamaran.tool.upgrade.platform.CommandTranslator;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.platform.TrialClient;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.port.Ticker;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.GitIgnore;
import dev.catamaran.tool.upgrade.process.LoginException;
import dev.catamaran.tool.upgrade.process.ProcessRunner;
import dev.catamaran.tool.upgrade.report.ResultsFolder;
import dev.catamaran.tool.upgrade.route.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The options of every verb that takes an upgrade file. */
final class UpgradeOptions {
    private static final String JOBS = "upgrade-jobs";

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The upgrade file.")
    private @Nullable Path source;

    @Option(
            names = "--accept",
            paramLabel = "KEY",
            description =
                    "Accept that this setting is dropped, or this behaviour changes; may be"
                            + " repeated.")
    private List<String> accepted = new ArrayList<>();

    @Option(names = "--json", description = "Print the outcome as JSON.")
    private boolean json;

    @Mixin private LanguageOption language = new LanguageOption();

    @Mixin private AdminLogin login;

    /** An upgrade file with the connections to its cluster. */
    record Session(
            Path source,
            UpgradeFile file,
            DriverLogin admin,
            String token,
            HttpCluster cluster,
            UpgradePrinter printer,
            Set<String> accepted)
            implements AutoCloseable {

        Path directory() {
            return source.toAbsolutePath().resolveSibling(".").normalize();
        }

        /** Where jobs keep their folders, unless the operator names a place. */
        Path jobs() {
            return jobsOf(source, file);
        }

        /** The same connections, for one job of the file's route. */
        Session with(UpgradeFile own, Set<String> more) {
            Set<String> all = new TreeSet<>(accepted);
            all.addAll(more);
            return new Session(source, own, admin, token, cluster, printer, all);
        }

        /** The session of the job that a verb concerns; see {@link Route#due}. */
        Session due(Optional<JobProgress> open, Optional<JobSpec> ended, boolean goesOn)
                throws InterruptedException {
            // before any server is read, since a platform resolves the names of containers
            PlatformInspector platform = platformForCheck().inspector();
            Route.Due due =
                    Route.due(
                            file,
                            observer()::state,
                            artifact -> releaseIn(platform, artifact),
                            open,
                            ended,
                            goesOn);
            return with(due.file(), due.accepted());
        }

        /** The check of the job says why a release cannot be read. */
        private static Optional<MemberVersion> releaseIn(
                PlatformInspector platform, String artifact) throws InterruptedException {
            try {
                return MemberVersion.parse(platform.releaseIn(artifact));
            } catch (IOException unreadable) {
                return Optional.empty();
            }
        }

        UpgradeJob job(Path folders) {
            return new UpgradeJob(
                    observer(),
                    cluster,
                    source,
                    folders,
                    new ToolVersion().getVersion()[0],
                    printer.language());
        }

        Observer observer() {
            return new Observer(file, cluster, Ticker.SYSTEM, printer::progress);
        }

        /** The file's platform, with the output of its commands in a job's folder. */
        Platform platform(Path folder) {
            PlatformContext context = context(folder);
            return file.deployment().isEmpty()
                    ? new ProcessRunner(file, directory(), folder)
                    : new CommandTranslator(context, control(context));
        }

        private ServerControl control(PlatformContext context) {
            Deployment deployment = file.deployment().orElseThrow();
            if (deployment instanceof Compose) {
                return new ComposePlatform(context);
            }
            if (deployment instanceof DockerRun) {
                return new DockerPlatform(context);
            }
            return deployment instanceof Kubernetes
                    ? new KubernetesPlatform(context)
                    : new HostsPlatform(context);
        }

        private PlatformContext context(Path folder) {
            return new PlatformContext(
                    file,
                    directory(),
                    folder,
                    new CommandProcess(directory(), folder, file.times().command()),
                    new TrialClient(admin::credentials, accepted),
                    Ticker.SYSTEM,
                    printer::progress);
        }

        Cleanup cleanup() {
            return control(context(directory())).cleanup();
        }

        /** The platform before a job exists; a check keeps no output. */
        Platform platformForCheck() {
            return platform(directory());
        }

        /**
         * Asks for the hosts' passwords, and returns what keeps the driver from running here. It
         * stops at the first refused login, since the next host may count another failure.
         */
        List<Finding> logIn() throws IOException, InterruptedException {
            List<Finding> missing = missingPrograms();
            if (!missing.isEmpty() || file.deployment().isEmpty()) {
                return missing;
            }
            ServerControl control = control(context(directory()));
            for (String address : file.addresses()) {
                try {
                    control.logIn(address);
                } catch (LoginException e) {
                    return List.of(e.finding(address));
                }
            }
            return List.of();
        }

        void requireLogin() throws IOException, StepFailedException, InterruptedException {
            List<Finding> obstacles = logIn();
            if (!obstacles.isEmpty()) {
                throw StepFailedException.of("the driver cannot run here", obstacles);
            }
        }

        private List<Finding> missingPrograms() {
            return ProcessRunner.missingPrograms(file, directory()).stream()
                    .map(
                            program ->
                                    new Finding(
                                            "",
                                            "program-missing",
                                            program + " is not on this machine",
                                            "install it, or correct the first argument of the"
                                                    + " command"))
                    .toList();
        }

        @Override
        public void close() {
            printer.close();
            cluster.close();
        }
    }

    Session open(CommandSpec verb) throws IOException {
        if (source == null) {
            throw new ParameterException(
                    verb.commandLine(), "Name the upgrade file; catamaran upgrade init writes one");
        }
        UpgradeFile file;
        try {
            file = UpgradeFileReader.read(source);
        } catch (InvalidFileException e) {
            throw new ParameterException(verb.commandLine(), String.valueOf(e.getMessage()));
        }
        Credentials given = login.credentials(verb);
        DriverLogin admin = DriverLogin.read(jobsOf(source, file), file.addresses(), given);
        admin.source(given)
                .ifPresent(
                        saved ->
                                verb.commandLine()
                                        .getErr()
                                        .println(
                                                "logging in as nacos with the password in "
                                                        + saved));
        String token = login.token(verb);
        keepOutOfGit(source, file, verb);
        return new Session(
                source,
                file,
                admin,
                token,
                new HttpCluster(file.contextPath(), admin, token, file.rateLimit()),
                UpgradePrinter.open(verb, json, language()),
                accepted());
    }

    private static Path jobsOf(Path source, UpgradeFile file) {
        return file.deployment(Kubernetes.class).isPresent()
                ? KubernetesPlatform.JOBS
                : source.toAbsolutePath().resolveSibling(JOBS).normalize();
    }

    /** Comes before every verb, so that it also protects the folders of earlier runs. */
    private static void keepOutOfGit(Path source, UpgradeFile file, CommandSpec verb)
            throws IOException {
        Path directory = source.toAbsolutePath().resolveSibling(".").normalize();
        if (Files.isDirectory(directory.resolve(JOBS))) {
            GitIgnore.protect(directory.resolve(JOBS), List.of());
        }
        Optional<Path> own =
                file.deployment(EngineDeployment.class)
                        .map(EngineDeployment::dir)
                        .or(
                                () ->
                                        file.deployment(Kubernetes.class)
                                                .filter(any -> JobLauncher.isNeeded(file))
                                                .map(Kubernetes::dir))
                        .map(dir -> directory.resolve(dir).normalize());
        if (own.isEmpty()) {
            return;
        }
        if (directory.startsWith(own.get())) {
            throw new ParameterException(
                    verb.commandLine(),
                    "dir must be a folder of its own, because Git is told to ignore the secrets in"
                            + " it. Name one such as catamaran-upgrade, and move any files of an"
                            + " earlier run there");
        }
        if (!JobLauncher.isNeeded(file)) {
            GitIgnore.protect(own.get(), List.of());
        } else if (Files.isDirectory(own.get())) {
            new ResultsFolder(own.get()).protect(line -> {});
        }
    }

    /** Runs a verb as a Job in Kubernetes, with these options too. */
    JobLauncher.Result launch(Session session, List<String> verb)
            throws IOException, StepFailedException.Refused, InterruptedException {
        List<String> words = new ArrayList<>(verb);
        accepted.stream().sorted().forEach(key -> words.add("--accept=" + key));
        if (json) {
            words.add("--json");
        }
        words.add("--lang=" + language().key());
        UpgradePrinter printer = session.printer();
        return new JobLauncher(session.source(), session.file(), printer::progress, printer::relay)
                .run(words, session.admin().credentials(), session.token());
    }

    Language language() {
        return language.chosen();
    }

    Set<String> accepted() {
        return Set.copyOf(accepted);
    }

    /** For an option that travels with the accepted findings, into the journal and to a Job. */
    void accept(String word) {
        accepted.add(word);
    }
}
