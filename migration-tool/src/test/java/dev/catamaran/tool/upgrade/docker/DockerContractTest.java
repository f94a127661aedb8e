package dev.catamaran.tool.upgrade.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.container.FakeEngine;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.DockerRun;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import java.util.List;
import java.util.Map;

class DockerContractTest extends PlatformContract {
    private final FakeEngine engine = new FakeEngine();

    @Override
    protected String describe(int count) {
        return
"""
platform: docker
docker: {dir: ., image: "%s", nacos2-image: "%s"}
"""
                        .formatted(CATAMARAN, TARGET)
                + nodes(count, "{address: 'nacos#:8848', container: nacos#}");
    }

    private String name(String address) {
        return file.deployment(DockerRun.class).orElseThrow().at(address).name();
    }

    /** The operator's tag has moved to another image, so the way back needs the pinned one. */
    @Override
    protected void install() throws Exception {
        SavedFiles saved = new SavedFiles(folder, "");
        for (String address : file.addresses()) {
            String name = name(address);
            ContainerDefinition definition =
                    new ContainerDefinition(name, "nacos:latest", List.of(), Map.of(), Map.of());
            new SavedContainer(
                            engine.install(name),
                            definition,
                            OLD,
                            name + "-data",
                            List.of(),
                            new byte[0])
                    .write(saved, name);
            saved.save(name, new FakeContainer().read());
        }
    }

    @Override
    protected ServerControl open(PlatformContext context) {
        return new DockerPlatform(context);
    }

    @Override
    protected ProgramRunner programs() {
        return engine;
    }

    @Override
    protected String running(String address) {
        return engine.running(name(address));
    }

    @Override
    protected String data(String address) {
        return engine.data(name(address));
    }

    @Override
    protected void assertHandedBack() {
        assertThat(engine.names()).hasSameSizeAs(file.nodes());
    }
}
