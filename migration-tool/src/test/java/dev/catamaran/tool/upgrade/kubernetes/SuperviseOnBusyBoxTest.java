package dev.catamaran.tool.upgrade.kubernetes;

import dev.catamaran.tool.upgrade.container.BusyBox;
import org.junit.jupiter.api.BeforeEach;

class SuperviseOnBusyBoxTest extends SuperviseScriptTest {
    private BusyBox busyBox;

    @BeforeEach
    void install() throws Exception {
        busyBox = BusyBox.in(folder);
    }

    @Override
    ProcessBuilder shell(String... arguments) {
        return busyBox.sh(arguments);
    }
}
