package dev.catamaran.server.naming;

import dev.catamaran.registry.records.SwitchField;
import dev.catamaran.registry.records.SwitchRecord;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name and version that an HTTP client gives, as in {@code Nacos-Go-Client:v1.1.6}. Some
 * answers of Nacos depend on them.
 */
public record UserAgent(String text) {

    private static final String JAVA = "Nacos-Java-Client";
    private static final String DNS = "Nacos-DNS";

    /** The switch with the first version of each client that takes UDP pushes. */
    private static final Map<String, SwitchField> FIRST_PUSH_VERSION =
            Map.ofEntries(
                    Map.entry(JAVA, SwitchField.PUSH_JAVA_VERSION),
                    // DNS-F was written in Python once
                    Map.entry(DNS, SwitchField.PUSH_PYTHON_VERSION),
                    Map.entry("Nacos-C-Client", SwitchField.PUSH_C_VERSION),
                    Map.entry("vip-client4cpp", SwitchField.PUSH_C_VERSION),
                    Map.entry("Nacos-Go-Client", SwitchField.PUSH_GO_VERSION),
                    Map.entry("Nacos-CSharp-Client", SwitchField.PUSH_CSHARP_VERSION));

    private static final Pattern VERSION =
            Pattern.compile("(\\d{1,9})(?:\\.(\\d{1,9}))?(?:\\.(\\d{1,9}))?");

    /** Whether it claims to be the Java client 1.0 or later, which is given grouped names. */
    public boolean isJava() {
        return text.startsWith(JAVA) && compareTo("1.0.0") >= 0;
    }

    /** Whether it may be the Node SDK, which claims to be the Java client 1.0.0. */
    public boolean mayBeNode() {
        return text.equals(JAVA + ":v1.0.0");
    }

    /** Whether it is DNS-F up to 1.0.1, which knows no namespaces. */
    public boolean isOldDns() {
        return text.startsWith(DNS) && compareTo("1.0.1") <= 0;
    }

    public boolean takesUdpPush(SwitchRecord switches) {
        for (Map.Entry<String, SwitchField> client : FIRST_PUSH_VERSION.entrySet()) {
            if (text.startsWith(client.getKey())) {
                return switches.flag(SwitchField.PUSH_ENABLED)
                        && compareTo(switches.text(client.getValue())) >= 0;
            }
        }
        return false;
    }

    private int compareTo(String version) {
        return Arrays.compare(numbers(text.substring(text.indexOf(":v") + 2)), numbers(version));
    }

    /** As in Nacos, a part that is no number counts as 0. */
    private static int[] numbers(String version) {
        int[] numbers = new int[3];
        Matcher parts = VERSION.matcher(version);
        if (parts.lookingAt()) {
            for (int i = 0; i < numbers.length; i++) {
                String part = parts.group(i + 1);
                numbers[i] = part == null ? 0 : Integer.parseInt(part);
            }
        }
        return numbers;
    }
}
