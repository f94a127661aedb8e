package dev.catamaran.tool.upgrade.platform;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** An action of {@code catamaran upgrade home}, on the data of a stopped server. */
public enum DataChange {
    FOR_CATAMARAN,
    REBUILD_LOGS,
    BACK_FROM_NACOS2,
    PACK,
    UNPACK,
    FOR_NACOS1,
    SET_ASIDE,
    RETURN_DERBY,
    PUT_BACK;

    /** The arguments of {@code catamaran}. */
    public List<String> verb(String home, List<String> options) {
        String action = name().toLowerCase(Locale.ROOT).replace('_', '-');
        return Stream.concat(Stream.of("upgrade", "home", action, home), options.stream()).toList();
    }
}
