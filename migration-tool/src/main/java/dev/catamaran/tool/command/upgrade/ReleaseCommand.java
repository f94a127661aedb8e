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
import picocli.CommandLine.Spec;

/** Lifts a hold. */
@Command(
        name = "release",
        description = {
            "Lifts a hold, so that the cluster can move between phases again.",
            "",
            "Under the upgrade policy auto, the cluster may then move by itself."
        },
        footer = {
            "",
            "Example:",
            "  catamaran release --member 10.0.0.1:8848",
            "",
            "Exit codes: 0 done, 1 failed, 2 wrong usage, 3 refused, 4 outcome unknown."
        })
public final class ReleaseCommand implements Callable<Integer> {

    @Spec private CommandSpec spec;

    @Mixin private MemberOptions options;

    @Mixin private OrderOptions orders;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return options.run(
                spec,
                member -> {
                    MemberStatus status = member.status();
                    String would = status.held() ? "WOULD_RELEASE" : "STAYED";
                    return options.print(
                            spec,
                            orders.dryRun()
                                    ? OrderResult.of(would, status, List.of())
                                    : member.order(orders.signed(Order.release(), "")));
                });
    }
}
