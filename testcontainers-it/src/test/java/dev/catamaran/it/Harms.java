package dev.catamaran.it;

import dev.catamaran.it.server.ProcessClock;
import dev.catamaran.it.server.ProcessFaults;
import dev.catamaran.tool.members.LaunchSpec;
import dev.catamaran.tool.members.MemberProcess;
import dev.catamaran.tool.rehearse.plan.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** The faults of the harness as steps of a rehearsal, whose members the tool starts. */
final class Harms {

    private Harms() {}

    /** Stops it where it is, with its connections open, as a virtual machine that is moved. */
    static Step.Harm halt() {
        return new Step.Harm() {
            @Override
            public void begin(MemberProcess member) throws IOException {
                ProcessFaults.signal("STOP", member.pid());
            }

            @Override
            public void end(MemberProcess member) throws IOException {
                ProcessFaults.signal("CONT", member.pid());
            }
        };
    }

    /** None of its files can grow, as on a full disk, until there is room again. */
    static Step.Harm fullDisk() {
        return new Step.Harm() {
            @Override
            public void begin(MemberProcess member) throws IOException {
                ProcessFaults.fillDisk(member.pid());
            }

            @Override
            public void end(MemberProcess member) throws IOException {
                ProcessFaults.freeDisk(member.pid());
            }
        };
    }

    /**
     * Its clock jumps, and jumps back; for members started {@link #withOwnClocks}.
     *
     * @param seconds how far, with its sign
     */
    static Step.Harm clockStep(long seconds) {
        return new Step.Harm() {
            @Override
            public void begin(MemberProcess member) throws IOException {
                ProcessClock.set(member.home(), seconds);
            }

            @Override
            public void end(MemberProcess member) throws IOException {
                ProcessClock.set(member.home(), 0);
            }
        };
    }

    /**
     * Members whose clocks {@link #clockStep} can set; empty where there is no C compiler.
     *
     * @param folder for what that takes
     */
    static Optional<LaunchSpec> withOwnClocks(LaunchSpec server, Path folder) throws IOException {
        Path library;
        try {
            library = ProcessClock.compile(folder);
        } catch (IOException noCompiler) {
            System.err.println("NOT RUN, no clock skew here: " + noCompiler.getMessage());
            return Optional.empty();
        }
        Path java = folder.resolve("java-with-clock");
        Files.writeString(
                java,
                """
                #!/bin/sh
                # the home is the argument after --home
                for argument in "$@"; do
                  [ "$before" = --home ] && home=$argument
                  before=$argument
                done
                [ -e "$home/%1$s" ] || head -c 8 /dev/zero > "$home/%1$s"
                PROCESS_CLOCK="$home/%1$s" LD_PRELOAD=%2$s exec %3$s "$@"
                """
                        .formatted(ProcessClock.FILE, library, server.java()));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        return Optional.of(
                new LaunchSpec(
                        java.toString(),
                        server.jvmOptions(),
                        server.classPath(),
                        server.mainClass()));
    }
}
