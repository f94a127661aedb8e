package dev.catamaran.it.upgrade;

import dev.catamaran.it.report.InSuite;
import dev.catamaran.it.report.Suite;
import dev.catamaran.it.server.NacosServer;
import dev.catamaran.it.server.RealServers;
import org.junit.jupiter.api.Test;

@InSuite(Suite.WHOLE_UPGRADE)
class RollingUpgradeIT extends DirectUpgradeContract {

    @Test
    void aRollKeepsEveryAcknowledgedWrite() throws Exception {
        NacosServer old = RealServers.nacos("2.4.3");
        NacosServer next = RealServers.nacos("2.5.0");
        try (SharedDerby database = new SharedDerby(next, old)) {
            upgradeUnderWrites("rolling", 3, database.usedBy(old), database.usedBy(next));
        }
    }
}
