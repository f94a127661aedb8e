package dev.catamaran.tool.upgrade.docker;

import dev.catamaran.tool.upgrade.container.EnginePlatform;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The operator's container, as the check has found it. Holds secrets.
 *
 * @param pinnedImage the tag that keeps its image
 * @param addedVolume the volume that gets its data; empty if it has a mount for that
 * @param addedPorts the values of {@code --publish} that later servers need too
 * @param editedFiles a tar of the settings that were changed inside the container; may be empty
 */
record SavedContainer(
        String id,
        ContainerDefinition definition,
        String pinnedImage,
        String addedVolume,
        List<String> addedPorts,
        byte[] editedFiles) {

    static SavedContainer read(SavedFiles saved, String name) throws IOException {
        try {
            return JsonMapper.shared()
                    .readValue(saved.read(name + ".run.json"), SavedContainer.class);
        } catch (JacksonException quotesSecrets) {
            throw new IOException("the saved options of the container " + name + " are damaged");
        }
    }

    void write(SavedFiles saved, String name) throws IOException {
        saved.write(name + ".run.json", JsonMapper.shared().writeValueAsBytes(this));
    }

    Optional<String> volume() {
        return Optional.of(addedVolume).filter(name -> !name.isEmpty());
    }

    /** The volume that this upgrade adds, or that one has added which was rolled back. */
    Optional<String> driversVolume() {
        return durable().values("--volume").stream()
                .filter(mount -> mount.matches("[^/]+-data-[0-9a-f]{8}:" + EnginePlatform.DATA))
                .map(mount -> mount.substring(0, mount.indexOf(':')))
                .findFirst();
    }

    /** Its definition with the data on a volume. */
    ContainerDefinition durable() {
        String mount = "--volume=" + addedVolume + ":" + EnginePlatform.DATA;
        return definition.with(addedVolume.isEmpty() ? List.of() : List.of(mount));
    }

    ContainerDefinition successor(String image, Map<String, String> variables) {
        return durable()
                .with(addedPorts.stream().map(port -> "--publish=" + port).toList())
                .withImage(image, variables);
    }
}
