package dev.catamaran.it.upgrade;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.RealServers;
import org.junit.jupiter.api.Test;

@InSuite(Suite.WHOLE_UPGRADE)
class OfflineUpgradeIT extends DirectUpgradeContract {

    @Test
    void anOfflineUpgradeKeepsEveryAcknowledgedWrite() throws Exception {
        upgradeUnderWrites("offline", 2, RealServers.nacos("2.4.3"), RealServers.nacos("2.5.0"));
    }
}
