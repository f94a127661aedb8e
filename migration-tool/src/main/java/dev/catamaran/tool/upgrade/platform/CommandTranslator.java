package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.companion.JavaTimeZone;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.release.NacosReleases;
import dev.catamaran.tool.release.Trait;
import dev.catamaran.tool.schema.SchemaAddition;
import dev.catamaran.tool.upgrade.callers.AccessLog;
import dev.catamaran.tool.upgrade.callers.TrialNotes;
import dev.catamaran.tool.upgrade.file.CommandName;
import dev.catamaran.tool.upgrade.plan.Step;
import dev.catamaran.tool.upgrade.port.Platform;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import dev.catamaran.tool.upgrade.port.StepFailedException;
import dev.catamaran.tool.upgrade.process.CommandProcess;
import dev.catamaran.tool.upgrade.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Turns the driver's commands into calls of a built-in platform, as the way and the releases
 * require.
 */
public final class CommandTranslator implements Platform {

    private record Start(Request request, ServerRole server) {}

    private final PlatformContext context;
    private final ServerControl control;

    /** A server's end means nothing unless this run started it. */
    private final Map<String, Start> started = new ConcurrentHashMap<>();

    public CommandTranslator(PlatformContext context, ServerControl control) {
        this.context = context;
        this.control = control;
    }

    @Override
    public void run(CommandName name, String address, Step step)
            throws StepFailedException, InterruptedException {
        try {
            translate(new Request(name, address, step.from(), step.to()), step);
        } catch (IOException e) {
            throw failure(name, address, e);
        }
    }

    @Override
    public void finishStart(CommandName start, String address, Step step)
            throws StepFailedException, InterruptedException {
        if (start != CommandName.START_OLD) {
            run(start, address, step);
            return;
        }
        try {
            // the data is back already, and must not be touched while its server runs
            start(new Request(start, address, step.from(), step.to()), ServerRole.OLD);
        } catch (IOException e) {
            throw failure(start, address, e);
        }
    }

    @Override
    public void resumeRoll(Step step) throws StepFailedException, InterruptedException {
        String first = context.file().addresses().get(0);
        try {
            control.resumeRoll(new Request(CommandName.START_NEW, first, step.from(), step.to()));
        } catch (IOException e) {
            throw new StepFailedException.UndoWouldNotHelp(
                    "the roll cannot be resumed: " + e.getMessage());
        }
    }

    private static StepFailedException failure(CommandName name, String address, IOException e) {
        return new StepFailedException(
                "%s for %s failed: %s".formatted(name.key(), address, e.getMessage()));
    }

    private void translate(Request request, Step step)
            throws IOException, StepFailedException, InterruptedException {
        boolean staged = context.file().hasMembers();
        switch (request.command()) {
            case CHECK_NODE -> control.checkNode(request);
            case BACKUP_DATABASE -> control.dumpDatabase(request);
            case SCHEMA -> applySchema(request);
            case CONVERT_CONFIGS, RETURN_CONFIGS -> convertConfigs(request, step);
            case PROVE_NACOS2 -> {
                sampleReads();
                control.prove(request);
                if (staged) {
                    control.proveMember(request);
                }
            }
            case BACKUP_RUNNING -> {
                control.backUp(request, staged ? ServerRole.NACOS1 : ServerRole.OLD);
                control.requireReplaceable(request, staged ? ServerRole.NACOS2 : ServerRole.NEW);
                if (!staged) {
                    control.stageRelease(request);
                }
            }
            case STOP_NACOS1 -> control.stop(request, ServerRole.NACOS1);
            case STOP_CATAMARAN -> {
                if (step.kind() == Step.Kind.NACOS2) {
                    control.requireReplaceable(request, ServerRole.NACOS2);
                }
                control.stop(request, ServerRole.MEMBER);
            }
            case STOP_NACOS2 -> control.stop(request, ServerRole.NACOS2);
            case STOP_OLD -> control.stop(request, ServerRole.OLD);
            case STOP_NEW -> control.stop(request, ServerRole.NEW);
            case STOP_SAME -> control.stop(request, ServerRole.SAME);
            case PREPARE_CATAMARAN -> {
                // only Nacos 1.3 needs it, and starting a JVM would lengthen the gap
                if (control.savedRelease(request.address(), request.to())
                        .flatMap(MemberVersion::parse)
                        .map(Trait.KEEPS_RECORDS_ONLY_IN_MEMORY::test)
                        .orElse(true)) {
                    change(request, DataChange.FOR_CATAMARAN);
                }
            }
            case PREPARE_NACOS2 -> change(request, DataChange.REBUILD_LOGS);
            case PREPARE_RETURN -> change(request, DataChange.BACK_FROM_NACOS2);
            case PACK_RECORDS -> change(request, DataChange.PACK);
            case UNPACK_RECORDS -> change(request, DataChange.UNPACK);
            case PREPARE_NACOS1 -> change(request, DataChange.FOR_NACOS1);
            case PREPARE_NEW -> change(request, DataChange.SET_ASIDE);
            case RETURN_DERBY -> change(request, DataChange.RETURN_DERBY);
            case RETURN_RECORDS -> change(request, DataChange.RETURN_RECORDS);
            case PACK_OLD -> change(request, DataChange.PACK_OLD);
            case PACK_NEW -> change(request, DataChange.PACK_NEW);
            case RETURN_PACKED -> change(request, DataChange.RETURN_PACKED);
            case PUT_BACK -> change(request, DataChange.PUT_BACK);
            case START_COMPANION -> start(request, ServerRole.COMPANION);
            case START_NACOS1 -> start(request, ServerRole.NACOS1);
            case START_CATAMARAN -> start(request, ServerRole.MEMBER);
            case START_NACOS2 -> start(request, ServerRole.NACOS2);
            case START_NEW -> start(request, ServerRole.NEW);
            case START_SAME -> start(request, ServerRole.SAME);
            case START_OLD -> {
                // an offline upgrade puts the data back everywhere before any server starts
                if (!context.file().replacement().stopsCluster()) {
                    change(request, DataChange.PUT_BACK);
                }
                start(request, ServerRole.OLD);
            }
            case STOP_COMPANION -> {
                control.finish(request);
                control.stop(request, ServerRole.COMPANION);
            }
            case HAND_BACK -> control.finish(request);
            case BACKUP_HOME, BEFORE_NODE, AFTER_NODE ->
                    new ProcessRunner(context.file(), context.directory(), context.job())
                            .run(request.command(), request.address(), step);
        }
    }

    /** The logs are read anew, because the check may lie days back. All nodes share the sample. */
    private synchronized void sampleReads() throws IOException, InterruptedException {
        if (context.trial().needsSample()) {
            List<String> nodes = context.file().addresses();
            AccessLog log =
                    AccessLog.read(
                            nodes, control::accessLog, context.ticker()::nowMs, context.log());
            // no plugin lets such a target serve the earlier APIs, and the check has judged their
            // callers
            boolean lacksOldApis = Trait.LACKS_ADAPTER.test(control.target());
            context.trial()
                    .select(
                            log.calls().stream()
                                    .filter(
                                            call ->
                                                    !lacksOldApis
                                                            || !call.path().matches("/v[12]/.*"))
                                    .toList());
            if (!log.gaps().isEmpty()) {
                String note = "the calls of scripts, which only an access log shows.";
                TrialNotes.add(context.job(), List.of(TrialNotes.NOT_COMPARED + note), line -> {});
            }
        }
    }

    private void applySchema(Request request)
            throws IOException, StepFailedException, InterruptedException {
        MemberVersion target = NacosReleases.version(control.target());
        List<String> options =
                new ArrayList<>(List.of("--to=" + NacosReleases.schemaVersion(target)));
        if (Trait.NACOS_3.test(target) && !Trait.NACOS_3.test(request.from())) {
            options.add("--sync-copies");
        }
        if (NacosReleases.hasUnknownSchema(target)) {
            String schema =
                    control.schemaIn(context.file().deployment().orElseThrow().target(), "mysql");
            if (schema.isBlank()) {
                context.log()
                        .accept(
                                "  warning: the target has no %s, so only its trial start tells whether it needs more tables"
                                        .formatted(SchemaAddition.FILE));
            }
            SchemaAddition.in(schema).forEach(addition -> options.add("--add=" + addition.ddl()));
        }
        control.applySchema(request, options);
    }

    private void convertConfigs(Request request, Step step)
            throws IOException, StepFailedException, InterruptedException {
        // at the end of a roll, the servers of 3.x have served for some time
        String earlier = step.kind() == Step.Kind.REBALANCE ? request.to() : earlier(request);
        boolean returns = request.command() == CommandName.RETURN_CONFIGS;
        control.convertConfigs(
                request,
                List.of(
                        "--from=" + (returns ? request.to() : earlier),
                        "--to=" + (returns ? earlier : request.to())));
    }

    /** A rollback of a job that has ended learns the earlier release from the node. */
    private String earlier(Request request) throws IOException, InterruptedException {
        return request.from().isEmpty()
                ? control.savedRelease(request.address(), request.to()).orElse("")
                : request.from();
    }

    private void change(Request request, DataChange change)
            throws IOException, StepFailedException, InterruptedException {
        List<String> options = new ArrayList<>();
        if (!request.to().isEmpty()) {
            options.add("--release=" + request.to());
        }
        if (Set.of(
                        DataChange.SET_ASIDE,
                        DataChange.RETURN_DERBY,
                        DataChange.PACK_OLD,
                        DataChange.PACK_NEW)
                .contains(change)) {
            options.add("--earlier=" + earlier(request));
        }
        Optional<Path> records = Optional.empty();
        if (change == DataChange.SET_ASIDE && context.file().replacement().isSingleServer()) {
            // the raft's voter is named by the server's own port, which a container may publish as
            // another
            Member node = Member.parse(request.address()).orElseThrow();
            String port =
                    control.savedSettings(request.address())
                            .flatMap(old -> old.properties().get("server.port"))
                            .orElse(Integer.toString(node.port()));
            options.add("--address=" + node.host() + ":" + port);
            records = Optional.of(CommandProcess.carriedFile(context.job())).filter(Files::exists);
        }
        if (context.file().replacement().stopsCluster()) {
            options.add("--members=" + String.join(",", context.file().addresses()));
            control.savedSettings(request.address())
                    .flatMap(JavaTimeZone::of)
                    .ifPresent(zone -> options.add("--zone=" + zone));

            records =
                    switch (change) {
                        case SET_ASIDE, RETURN_PACKED ->
                                Optional.of(CommandProcess.mergedFile(context.job()));
                        case PACK_OLD ->
                                Optional.of(CommandProcess.carriedFile(context.job()))
                                        .filter(Files::exists);
                        default -> Optional.empty();
                    };
        }
        if (Trait.NACOS_1.test(request.from())
                && records.equals(Optional.of(CommandProcess.carriedFile(context.job())))) {
            options.add(DataChange.TAKE_HEALTH);
        }
        control.changeData(request, change, options, records);
    }

    private void start(Request request, ServerRole server)
            throws IOException, StepFailedException, InterruptedException {
        // such a server would expire live instances while it starts, although the checks are paused
        boolean ignoresPause =
                !context.file().replacement().hasOutage()
                        && Trait.IGNORES_STORED_SWITCHES.test(request.from());
        control.start(request, server, ignoresPause ? "NACOS_NAMING_USE_NEW_RAFT_FIRST=true" : "");
        started.put(request.command() + " " + request.address(), new Start(request, server));
    }

    @Override
    public Optional<String> logIfEnded(CommandName command, String address)
            throws InterruptedException {
        Start start = started.get(command + " " + address);
        try {
            return start == null
                    ? Optional.empty()
                    : control.logIfEnded(start.request(), start.server());
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public PlatformInspector inspector() {
        return control;
    }
}
