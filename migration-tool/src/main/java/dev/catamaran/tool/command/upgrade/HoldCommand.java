package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.command.common.MemberOptions;
import dev.catamaran.tool.live.admin.MemberStatus;
import dev.catamaran.tool.live.admin.Order;
import dev.catamaran.tool.live.admin.OrderResult;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Holds a cluster in its phase. */
@Command(
        name = "hold",
        description = {
            "Blocks every move between phases until catamaran release.",
            "",
            "Clients are served as before. A switch that is under way falls back, and catamaran"
                    + " upgrade stops before its next change."
        },
        footer = {
            "",
            "Example:",
            "  catamaran hold --member 10.0.0.1:8848 --reason \"freeze until Monday\"",
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage, 3 refused, 4 outcome unknown."
        })
public final class HoldCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Mixin private MemberOptions options;

    @Mixin private OrderOptions orders;

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Why; the status and the audit log show it.")
    private String reason = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(
                spec,
                member -> {
                    MemberStatus status = member.status();
                    String would = "WOULD_HOLD";
                    return options.print(
                            spec,
                            orders.dryRun()
                                    ? OrderResult.of(would, status, List.of())
                                    : member.order(orders.signed(Order.hold(), reason)));
                });
    }
}
