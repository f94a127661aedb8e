package dev.catamaran.tool.upgrade.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.upgrade.container.FakeContainer;
import dev.catamaran.tool.upgrade.container.FakeEngine;
import dev.catamaran.tool.upgrade.container.SavedFiles;
import dev.catamaran.tool.upgrade.file.Compose;
import dev.catamaran.tool.upgrade.platform.PlatformContext;
import dev.catamaran.tool.upgrade.platform.PlatformContract;
import dev.catamaran.tool.upgrade.platform.ServerControl;
import dev.catamaran.tool.upgrade.process.ProgramRunner;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ComposeContractTest extends PlatformContract {
    private final FakeEngine engine = new FakeEngine();

    @Override
    protected String describe(int count) {
        return
"""
platform: compose
compose: {project: p, files: [c.yaml], dir: ., image: "%s", nacos2-image: "%s"}
"""
                        .formatted(CATAMARAN, TARGET)
                + nodes(count, "{address: 'nacos#:8848', service: nacos#}");
    }

    private String name(String address) {
        return file.deployment(Compose.class).orElseThrow().service(address);
    }

    @Override
    protected void install() throws Exception {
        SavedFiles saved = new SavedFiles(folder, "");
        ObjectNode project = JsonMapper.shared().createObjectNode().put("name", "p");
        for (String address : file.addresses()) {
            engine.install(name(address));
            project.withObject("/services/" + name(address)).put("image", OLD);
            saved.save(name(address), new FakeContainer().read());
        }
        saved.write(Workspace.MODEL, project.toString());
    }

    @Override
    protected ServerControl open(PlatformContext context) {
        return new ComposePlatform(context);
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
