package dev.catamaran.server.stack.legacy;

import org.junit.jupiter.api.Tag;

/** The same by the rules that real servers share: all of it holds while the members are ours. */
@Tag("full")
class SharedRulesStackTest extends LegacyStackTest {

    @Override
    LegacySettings.Rules rules() {
        return LegacySettings.Rules.SHARED;
    }
}
