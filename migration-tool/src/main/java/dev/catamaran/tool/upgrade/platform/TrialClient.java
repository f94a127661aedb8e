package dev.catamaran.tool.upgrade.platform;

import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.live.Credentials;
import dev.catamaran.tool.live.ServerAddress;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.upgrade.node.TrialContentCheck;
import dev.catamaran.tool.upgrade.node.TrialStart;
import java.io.IOException;

/** Tests a trial server over HTTP. */
public class TrialClient {
    private final Credentials admin;
    private final boolean comparesContent;

    public TrialClient(Credentials admin, boolean comparesContent) {
        this.admin = admin;
        this.comparesContent = comparesContent;
    }

    public Credentials admin() {
        return admin;
    }

    public boolean comparesContent() {
        return comparesContent;
    }

    public boolean isReady(ServerAddress trial) {
        return TrialStart.isReady(trial);
    }

    /**
     * On Derby a container's trial has an empty store of its own, and so neither users nor content.
     */
    public void exercise(ServerAddress trial, Member node, SettingsReport settings)
            throws IOException, InterruptedException {
        boolean derby = Boolean.TRUE.equals(settings.derby());
        Credentials login = settings.logins() && !derby ? admin : Credentials.NONE;
        TrialStart.exercise(trial, login, node);
        if (comparesContent && !derby) {
            TrialContentCheck.begin(node, trial.context(), login)
                    .requireReadable()
                    .requireIn(trial, login);
        }
    }
}
