package dev.catamaran.tool.companion;

import dev.catamaran.tool.release.SettingNames;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Says why the settings of a later Nacos differ from the operator's file in a key. Pure. */
record ChangeReasons(List<Setting> fates) {
    private static final List<Map.Entry<String, String>> BY_KEY =
            List.of(
                    Map.entry(
                            "db\\.url\\.\\d+",
                            "the database that the earlier release used, with any time zone in"
                                    + " which it stamped configs"),
                    Map.entry(
                            "db\\.(num|url|user|password).*|spring\\..*\\.platform",
                            "the database that the earlier release used, by the keys that this one"
                                    + " reads"),
                    Map.entry(
                            ".*\\.plugin\\.nacos\\.token\\.(secret|expire).*",
                            "as the earlier release signed tokens, so that they stay valid"),
                    Map.entry(
                            ".*\\.server\\.identity\\..*",
                            "the servers need an identity to accept each other's calls"),
                    Map.entry(
                            "nacos\\.core\\.param\\.check\\.enabled",
                            "the earlier release took long metadata and names beyond ASCII"),
                    Map.entry(
                            "nacos\\.naming\\.data\\.warmup",
                            "a starting server lists no instances before it has loaded them"),
                    Map.entry(
                            "nacos\\.naming\\.use-new-raft\\.first",
                            "only 2.2.0 to 2.4.0 need this, to apply stored switches"),
                    Map.entry(
                            "nacos\\.inetutils\\.ip-address",
                            "the address in the raft logs, which must not change"),
                    Map.entry(
                            "nacos\\.plugin\\.control\\.rule\\.local\\.basedir",
                            "the default folder has a rule that stops an old release at its start"),
                    Map.entry(
                            "server\\.tomcat\\.basedir",
                            "this release does not start without a folder here"),
                    Map.entry(
                            "server\\.tomcat\\.accesslog\\.enabled",
                            "as the earlier release had it"),
                    Map.entry(
                            "server\\.(port|.*context.*)|nacos\\.server\\.(main|context).*|nacos\\.console\\.remote.*",
                            "the same port and path, by the keys that this release reads"),
                    Map.entry(
                            "nacos\\.core\\.(auth\\.(admin|console)|api\\.compatibility)\\..*",
                            "the admin API and the console stay as they were"),
                    Map.entry(
                            "web\\..*|management\\.server\\.port",
                            "the console is a second web server, and must not take the ports of the"
                                    + " first"),
                    Map.entry(
                            SuccessorSettings.PEER_LOG_LEVEL,
                            "this logger prints the server identity with each failed call to a"
                                    + " peer"),
                    Map.entry(
                            Nacos3Settings.CORE_LOG_LEVEL,
                            "at INFO, this release logs its token secret and server identity"),
                    Map.entry(
                            "management\\.endpoints\\..*",
                            "the earlier release served these routes"));

    String of(String key) {
        if (!SettingNames.LATEST.earlierName(key).equals(key)) {
            return "this release prefers this name, and would otherwise take its own default";
        }
        return Stream.of(
                        BY_KEY.stream()
                                .filter(rule -> key.matches(rule.getKey()))
                                .map(Map.Entry::getValue),
                        fates.stream()
                                .filter(one -> one.key().equals(key))
                                .map(
                                        one ->
                                                one.effect().isEmpty()
                                                        ? "the value that the earlier release had"
                                                                + " from: "
                                                                + one.source()
                                                        : one.effect()),
                        fates.stream()
                                .filter(one -> one.effect().equals("now " + key))
                                .map(one -> "the new name of " + one.key()))
                .flatMap(reasons -> reasons)
                .findFirst()
                .orElse("a default of this release");
    }
}
