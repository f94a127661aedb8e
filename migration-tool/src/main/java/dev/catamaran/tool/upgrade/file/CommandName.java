package dev.catamaran.tool.upgrade.file;

import java.util.Locale;

/** The commands that an operator gives the driver, in the order of their first use. */
public enum CommandName {
    CHECK_NODE(Target.NODE, Need.OPTIONAL),
    BACKUP_DATABASE(Target.FIRST_NODE, Need.OPTIONAL),
    SCHEMA(Target.FIRST_NODE, Need.OPTIONAL),
    START_COMPANION(Target.COMPANION, Need.WITH_COMPANION),
    PROVE_NACOS2(Target.NODE, Need.OPTIONAL),
    BACKUP_RUNNING(Target.NODE, Need.OPTIONAL),
    STOP_NACOS1(Target.NODE, Need.ALWAYS),
    BACKUP_HOME(Target.NODE, Need.OPTIONAL),
    PREPARE_CATAMARAN(Target.NODE, Need.OPTIONAL),
    START_CATAMARAN(Target.NODE, Need.ALWAYS),
    STOP_CATAMARAN(Target.NODE, Need.ALWAYS),
    PREPARE_NACOS2(Target.NODE, Need.OPTIONAL),
    START_NACOS2(Target.NODE, Need.ALWAYS),
    STOP_NACOS2(Target.NODE, Need.ALWAYS),
    PREPARE_RETURN(Target.NODE, Need.OPTIONAL),
    STOP_COMPANION(Target.COMPANION, Need.WITH_COMPANION),
    // required from the start: an emergency is no time to write the rollback's commands
    PACK_RECORDS(Target.NODE, Need.ALWAYS),
    UNPACK_RECORDS(Target.NODE, Need.ALWAYS),
    PREPARE_NACOS1(Target.NODE, Need.ALWAYS),
    START_NACOS1(Target.NODE, Need.ALWAYS),
    STOP_OLD(Target.NODE, Need.BUILT_IN),
    PACK_OLD(Target.NODE, Need.BUILT_IN),
    PREPARE_NEW(Target.NODE, Need.BUILT_IN),
    CONVERT_CONFIGS(Target.NODE, Need.BUILT_IN),
    START_NEW(Target.NODE, Need.BUILT_IN),
    STOP_NEW(Target.NODE, Need.BUILT_IN),
    RETURN_CONFIGS(Target.NODE, Need.BUILT_IN),
    RETURN_DERBY(Target.NODE, Need.BUILT_IN),
    RETURN_RECORDS(Target.NODE, Need.BUILT_IN),
    PACK_NEW(Target.NODE, Need.BUILT_IN),
    RETURN_PACKED(Target.NODE, Need.BUILT_IN),
    PUT_BACK(Target.NODE, Need.BUILT_IN),
    START_OLD(Target.NODE, Need.BUILT_IN),
    STOP_SAME(Target.NODE, Need.BUILT_IN),
    START_SAME(Target.NODE, Need.BUILT_IN),
    HAND_BACK(Target.FIRST_NODE, Need.BUILT_IN),
    BEFORE_NODE(Target.NODE, Need.OPTIONAL),
    AFTER_NODE(Target.NODE, Need.OPTIONAL);

    /** Whose variables fill the command's placeholders. */
    enum Target {
        NODE,
        FIRST_NODE,
        COMPANION
    }

    enum Need {
        ALWAYS,
        WITH_COMPANION,
        OPTIONAL,
        /** An operator cannot write it. */
        BUILT_IN
    }

    final Target target;
    final Need need;

    CommandName(Target target, Need need) {
        this.target = target;
        this.need = need;
    }

    /** Whether it stands under {@code hooks}, which a file of any platform may have. */
    public boolean isHook() {
        return this == BEFORE_NODE || this == AFTER_NODE;
    }

    /** Whether it replaces Nacos with Nacos, which only built-in platforms can do. */
    public boolean isOfSwap() {
        return need == Need.BUILT_IN;
    }

    /** Its key in the file. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
