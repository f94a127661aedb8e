package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.upgrade.job.JobSpec;
import dev.catamaran.tool.upgrade.settings.SecuritySettings;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Closes the security holes that an upgrade carries over. */
@Command(
        name = "secure",
        description = {
            "Replaces a published token secret and server identity, ends the trust in the user"
                + " agent Nacos-Server, and closes the actuator routes that show settings or the"
                + " heap.",
            "",
            "It prints its plan, and asks first. For a new token secret it shortens the token"
                + " lifetime, waits until the present tokens are that short (up to 5 hours by"
                + " default), and restarts each server twice. Authentication stays enabled, except"
                + " on Nacos 3.3, where the command asks for your consent. You may stop the run"
                + " during the wait; the same command resumes it.",
            "",
            "It neither enables authentication nor changes a password, because applications depend"
                    + " on both."
        },
        footer = {
            "",
            "Examples:",
            "  catamaran upgrade secure upgrade.yaml --dry-run",
            "  catamaran upgrade secure upgrade.yaml",
            "  catamaran upgrade secure upgrade.yaml --new-secrets",
            "",
            "Exit codes: 0 done, or paused by --until; 1 a step failed; 2 wrong usage or a",
            "wrong file; 3 refused (no server changed); 5 the plan was not confirmed."
        })
final class UpgradeSecureCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @Mixin private UpgradeRun run;

    @Option(
            names = "--new-secrets",
            description =
                    "Replace the token secret and the server identity even if they are not"
                            + " published ones.")
    private boolean newSecrets;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (newSecrets) {
            run.accept(SecuritySettings.NEW_SECRETS);
        }
        return run.drive(spec, JobSpec.Purpose.SECURE);
    }
}
