package dev.catamaran.tool.upgrade.file;

import java.util.List;

/** The key {@code compose} of an upgrade file. */
public record Compose() implements Deployment {

    static Compose read(YamlValue value, YamlValue listed, List<Node> nodes)
            throws InvalidFileException {
        throw value.wrong("this platform is not supported. Use platform: commands.");
    }

    @Override
    public boolean has(CommandName name, boolean withCompanion) {
        return false;
    }

    @Override
    public List<String> programs() {
        return List.of("docker");
    }
}
