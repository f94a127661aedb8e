package dev.catamaran.tool.upgrade.settings;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The variables that a platform gives each server's next container. They hold secrets. */
public interface StoredVariables {

    /** Decides from a server's variables which ones to set. */
    interface Edit {
        Map<String, String> changes(Map<String, String> variables) throws IOException;
    }

    /** Stores the changes, and writes the final files again. Without changes, it only reads. */
    void edit(Edit edit) throws IOException, InterruptedException;

    /** To be called once every server has restarted. Returns what the operator must do now. */
    List<String> finish() throws IOException, InterruptedException;
}
