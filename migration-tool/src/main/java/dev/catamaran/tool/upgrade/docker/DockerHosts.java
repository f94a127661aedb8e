package dev.catamaran.tool.upgrade.docker;

import static dev.catamaran.tool.upgrade.container.EnginePlatform.member;

import dev.catamaran.tool.upgrade.container.Container;
import dev.catamaran.tool.upgrade.container.DockerEngine;
import dev.catamaran.tool.upgrade.file.DockerRun;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import dev.catamaran.tool.upgrade.process.Ssh;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The engines of an upgrade file. */
record DockerHosts(DockerRun docker, ProgramRunner programs, Ssh ssh) {

    DockerEngine engine(String address) {
        return new DockerEngine(programs, ssh, docker.at(address).ssh());
    }

    List<DockerEngine> engines() {
        return docker.containers().keySet().stream().map(this::engine).distinct().toList();
    }

    Optional<Container> container(String address) throws IOException, InterruptedException {
        return engine(address).container(docker.at(address).name());
    }

    /** The name of a node in the saved files. Containers on different hosts often have one name. */
    String name(String address) {
        return docker.at(address).name()
                + (engine(address).isLocal() ? "" : "@" + member(address).host());
    }

    /**
     * Whether its peers call a node at an address of its machine, and not at one of its container.
     */
    boolean usesMachineAddress(String address, Container container) {
        return !engine(address).isLocal() || !container.isReachedAs(member(address).host());
    }
}
