package dev.catamaran.registry.home;

/**
 * Which stack holds the records of a home that has the raft groups of 2.x: the 1.x store (legacy)
 * or those groups (JRaft). An empty stack is never chosen beside one that has records.
 */
public enum StackChoice {
    /** The server answers from the 1.x store. */
    LEGACY,
    /** The server answers from the groups. */
    JRAFT,
    /** The server answers from the groups, and never took over the 1.x records beside them. */
    JRAFT_BESIDE_UNREAD_LEGACY,
    /** Only the 1.x store has records, and the server may have answered from the empty groups. */
    LEGACY_HIDDEN,
    /** Only the groups have records, and the server may have answered from the empty 1.x store. */
    JRAFT_HIDDEN,
    /** The home does not tell; the operator must choose. */
    UNKNOWN;

    /** What is known of the server that ran on a home last. */
    public enum Server {
        /** A cluster node of 2.0, which stays on the 1.x store until its cluster upgrades. */
        CLUSTER_OF_2_0,
        /** A server without other members, which never waits for an upgrade. */
        STANDALONE,
        /** 2.2.1 or later, which ignores the 1.x store and any upgrade.state left in its home. */
        WITHOUT_LEGACY,
        /** Any 2.x. Whether a 2.1 uses the 1.x store depends on a setting. */
        ANY;

        /** Nacos 2.2.1 moved from RocksDB 5.18 to 7.7. */
        private static final int FIRST_ROCKSDB_WITHOUT_LEGACY = 7;

        /** What the major version of the RocksDB that last opened the logs tells; 0 if unknown. */
        public static Server ofRocksDb(int major) {
            return major >= FIRST_ROCKSDB_WITHOUT_LEGACY ? WITHOUT_LEGACY : ANY;
        }
    }

    /** Decides. The switches do not count as records. */
    public static StackChoice of(
            UpgradeFlag flag, Server server, boolean legacyHasRecords, boolean groupsHaveRecords) {
        StackChoice noted = byFlag(flag, server, legacyHasRecords);
        if (legacyHasRecords == groupsHaveRecords) {
            return noted;
        }
        if (noted == UNKNOWN && flag == UpgradeFlag.DAMAGED) {
            return UNKNOWN;
        }
        if (legacyHasRecords) {
            return noted == LEGACY ? LEGACY : LEGACY_HIDDEN;
        }
        return noted == JRAFT ? JRAFT : JRAFT_HIDDEN;
    }

    private static StackChoice byFlag(UpgradeFlag flag, Server server, boolean legacyHasRecords) {
        StackChoice groups = legacyHasRecords ? JRAFT_BESIDE_UNREAD_LEGACY : JRAFT;
        if (flag == UpgradeFlag.UPGRADED) {
            return JRAFT;
        }
        if (server == Server.WITHOUT_LEGACY) {
            return groups;
        }
        if (flag == UpgradeFlag.DOWNGRADED) {
            return LEGACY;
        }
        if (flag == UpgradeFlag.DAMAGED) {
            return UNKNOWN;
        }
        if (!legacyHasRecords || server == Server.STANDALONE) {
            return groups;
        }
        return server == Server.CLUSTER_OF_2_0 ? LEGACY : UNKNOWN;
    }

    /** Whether the records are in the 1.x store. */
    public boolean isLegacy() {
        return this == LEGACY || this == LEGACY_HIDDEN;
    }
}
