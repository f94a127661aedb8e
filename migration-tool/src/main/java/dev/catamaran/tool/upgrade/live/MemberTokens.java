package dev.catamaran.tool.upgrade.live;

import dev.catamaran.registry.settings.JobToken;
import dev.catamaran.tool.companion.AuthSecretSeed;
import dev.catamaran.tool.live.admin.AdminClient;
import dev.catamaran.tool.upgrade.plan.ClusterState;
import dev.catamaran.tool.upgrade.plan.Software;
import dev.catamaran.tool.upgrade.port.PlatformInspector;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;

/**
 * The admin token of a job's members. The platform keeps it, so that a driver without the journal
 * finds it too.
 */
public record MemberTokens(PlatformInspector platform) implements AdminClient.JobTokenSource {

    /**
     * Saves the token of a job that begins. If a member may exist already, its token stays.
     *
     * @param own the operator's token, or empty to generate one
     */
    public void issue(ClusterState cluster, String own) throws IOException, InterruptedException {
        if (cluster.running(Software.NACOS_1).size() == cluster.nodes().size()) {
            platform.saveJobToken(own.matches(JobToken.PATTERN) ? own : AuthSecretSeed.random());
        }
    }

    @Override
    public Optional<String> read() throws IOException {
        try {
            return platform.readJobToken();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
