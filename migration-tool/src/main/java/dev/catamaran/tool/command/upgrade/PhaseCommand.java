package dev.catamaran.tool.command.upgrade;

import dev.catamaran.judgement.Phase;
import dev.catamaran.tool.command.common.MemberOptions;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.live.admin.MemberStatus;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import dev.catamaran.tool.live.admin.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Moves a cluster to another phase. */
@Command(
        name = "phase",
        description = {
            "Moves a cluster one phase forward or back, and waits until it is there.",
            "",
            "LEGACY     the 1.x store takes the writes",
            "MIRRORING  the same, and they are copied into the 2.x store",
            "JRAFT      the 2.x store takes the writes, and they are copied back",
            "FINALIZED  the 1.x store has ended; this cannot be undone"
        },
        footer = {
            "",
            "Examples:",
            "  catamaran phase MIRRORING --member 10.0.0.1:8848 --reason CHG-1207",
            "  catamaran phase JRAFT --member 10.0.0.1:8848 --dry-run",
            "",
            "Exit codes: 0 it is there, 1 the switch fell back, 2 wrong usage,",
            "3 refused (nothing changed), 4 outcome unknown."
        })
public final class PhaseCommand implements Callable<Integer> {

    /** Far longer than a fence may last by default. */
    private static final int ARRIVAL_SECONDS = 60;

    private static final int POLL_MS = 250;

    /** The phases that can be ordered. */
    enum Target {
        LEGACY,
        MIRRORING,
        JRAFT,
        FINALIZED
    }

    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "PHASE", description = "One of ${COMPLETION-CANDIDATES}.")
    private Target to = Target.LEGACY;

    @Mixin private MemberOptions options;

    @Mixin private OrderOptions orders;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the audit log.")
    private String reason = "";

    @Option(
            names = "--confirm",
            description =
                    "Needed for FINALIZED, and to go back while the 1.x files are not verified for"
                            + " a rollback.")
    private boolean confirm;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "While the order would be refused, wait up to this long; default 0.")
    private int waitSeconds;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (waitSeconds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--wait is " + waitSeconds + "; write 0 or more seconds");
        }
        return options.run(spec, member -> options.print(spec, move(member)));
    }

    private OrderResult move(AdminClient member) throws IOException, InterruptedException {
        member.status();
        Order order = orders.signed(Order.phase(Phase.valueOf(to.name()), confirm), reason);
        // dry runs, because every order that is sent goes into the audit log
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
        while (System.nanoTime() - end < 0 && !member.order(order.asDryRun()).accepted()) {
            TimeUnit.SECONDS.sleep(1);
        }
        if (orders.dryRun()) {
            return member.order(order.asDryRun());
        }
        OrderResult result = member.order(order);
        boolean moves =
                result.verdict().equals("MOVED") || Phase.FENCED.name().equals(result.phase());
        return moves ? arrival(member, result) : result;
    }

    /** A switch answers as its fence begins, and may still fall back. */
    private OrderResult arrival(AdminClient member, OrderResult begun) throws InterruptedException {
        long epoch = Objects.requireNonNullElse(begun.epoch(), 0L);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(ARRIVAL_SECONDS);
        String last = "";
        while (System.nanoTime() - end < 0) {
            try {
                MemberStatus status = member.status();
                last = "the member is in " + status.phase();
                if (Objects.requireNonNullElse(status.epoch(), -1L) >= epoch
                        && !status.phase().equals(Phase.FENCED.name())) {
                    return status.phase().equals(to.name())
                            ? OrderResult.of(begun.verdict(), status, begun.because())
                            : OrderResult.of(OrderResult.FELL_BACK, status, member.explain());
                }
            } catch (IOException e) {
                last = String.valueOf(e.getMessage());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        return OrderResult.of(
                OrderResult.UNKNOWN,
                List.of(
                        new Reason(
                                "outcome-unknown",
                                to.name(),
                                null,
                                "%d s after the order, %s".formatted(ARRIVAL_SECONDS, last),
                                "ask catamaran status")));
    }
}
