package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.companion.SettingsReport;
import dev.catamaran.tool.upgrade.plan.CheckResult;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.json.JsonMapper;

/** Judges reports that the driver made itself as it judges those that hosts send. */
public final class SettingsReports {

    private SettingsReports() {}

    /**
     * What the reports of all nodes, by address, mean for the upgrade.
     *
     * @param hasLogin whether the operator gave an admin's login
     * @param accepted the settings whose loss the operator accepts
     */
    public static CheckResult judge(
            Map<String, SettingsReport> reports,
            boolean hasLogin,
            boolean toNacos3,
            Set<String> accepted) {
        Map<String, NodeSettings> nodes = new LinkedHashMap<>();
        reports.forEach(
                (address, report) ->
                        nodes.put(
                                address,
                                JsonMapper.shared().convertValue(report, NodeSettings.class)));
        return NodeSettings.judge(nodes, hasLogin, toNacos3, accepted);
    }
}
