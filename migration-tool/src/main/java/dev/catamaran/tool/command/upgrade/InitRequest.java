package dev.catamaran.tool.command.upgrade;

import dev.catamaran.tool.live.Credentials;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What {@code upgrade init} was given for a platform of containers.
 *
 * @param out the file to write, which may exist already
 * @param image the image of Catamaran
 * @param nacos2Image the image to upgrade to
 */
record InitRequest(
        CommandSpec spec,
        Path out,
        boolean json,
        Credentials admin,
        String image,
        String nacos2Image) {}
