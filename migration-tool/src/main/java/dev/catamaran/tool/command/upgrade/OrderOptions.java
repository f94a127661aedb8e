package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.live.admin.Order;
import picocli.CommandLine.Option;

/** The options of every order. */
final class OrderOptions {

    @Option(
            names = "--by",
            paramLabel = "NAME",
            description =
                    "Who orders it, for the audit log; default: your user name. A login takes"
                            + " precedence.")
    private String by = System.getProperty("user.name", "");

    @Option(names = "--dry-run", description = "Say what would happen, and change nothing.")
    private boolean dryRun;

    boolean dryRun() {
        return dryRun;
    }

    Order signed(Order order, String reason) {
        return order.from(by, reason);
    }
}
