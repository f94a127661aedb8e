package dev.catamaran.tool.command.common;

import dev.catamaran.tool.release.ToolRelease;
import picocli.CommandLine;

/** The version the build wrote into the jar. */
public final class ToolVersion implements CommandLine.IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {ToolRelease.title()};
    }
}
