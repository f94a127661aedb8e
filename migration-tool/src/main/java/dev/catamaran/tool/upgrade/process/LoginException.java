package dev.catamaran.tool.upgrade.process;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.io.IOException;

/** The driver cannot log in to a host, or lacks a password that sudo asks for. */
public final class LoginException extends IOException {

    private final String check;
    private final String remedy;

    public LoginException(String check, String evidence, String remedy) {
        super(evidence);
        this.check = check;
        this.remedy = remedy;
    }

    public Finding finding(String node) {
        return Finding.of(node, check, this, remedy);
    }
}
