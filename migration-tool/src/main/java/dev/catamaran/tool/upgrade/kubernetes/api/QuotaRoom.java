package dev.catamaran.tool.upgrade.kubernetes.api;

import dev.catamaran.tool.upgrade.plan.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Decides whether a namespace's quotas have room for the pods of an upgrade. Pure. */
public final class QuotaRoom {
    private static final Pattern QUANTITY = Pattern.compile("(.*?)(m|[kKMGTP]i?)?");

    private QuotaRoom() {}

    /**
     * The finding of each quota that lacks room. Quotas with scopes are left out.
     *
     * @param need how much more than now the pods take at most, of a resource such as {@code
     *     limits.cpu}
     */
    public static List<Finding> shortages(List<JsonNode> quotas, ToDoubleFunction<String> need) {
        List<Finding> findings = new ArrayList<>();
        for (JsonNode quota : quotas) {
            if (quota.path("spec").has("scopes") || quota.path("spec").has("scopeSelector")) {
                continue;
            }
            for (Map.Entry<String, JsonNode> limit : quota.at("/status/hard").properties()) {
                String resource = limit.getKey();
                JsonNode hard = limit.getValue();
                double more = need.applyAsDouble(resource);
                double total = amount(quota.at("/status/used").path(resource)) + more;
                if (more > 0 && total > amount(hard) + 1e-6) {
                    String evidence =
                            "the ResourceQuota %s allows %s of %s, so a pod of the upgrade could not be created"
                                    .formatted(Json.name(quota), hard.asString(), resource);
                    String remedy =
                            "raise it to " + text(resource, total) + " until the upgrade has ended";
                    findings.add(new Finding("", "quota", evidence, remedy));
                }
            }
        }
        return findings;
    }

    /** How much of a quota's resource a pod takes. */
    public static double use(JsonNode pod, String resource) {
        if (resource.matches("(count/)?pods")) {
            return 1;
        }
        String name = resource.replaceFirst("^(requests|limits)\\.", "");
        ToDoubleFunction<JsonNode> own =
                container -> use(container, name, resource.startsWith("limits."));
        return Math.max(
                pod.at("/spec/containers").valueStream().mapToDouble(own).sum(),
                pod.at("/spec/initContainers").valueStream().mapToDouble(own).max().orElse(0));
    }

    /** A container's limit or request of cpu or memory. A missing request defaults to the limit. */
    public static double use(JsonNode container, String name, boolean limit) {
        JsonNode request = container.at("/resources/requests").path(name);
        return amount(
                limit || request.isMissingNode()
                        ? container.at("/resources/limits").path(name)
                        : request);
    }

    /** An amount of cpu or memory, as a pod names it. */
    public static String quantity(String name, double amount) {
        return name.equals("cpu") || amount % (1 << 20) == 0
                ? text(name, amount)
                : Long.toString(Math.round(amount));
    }

    private static double amount(JsonNode quantity) {
        MatchResult parts =
                Optional.of(QUANTITY.matcher(quantity.asString("0")))
                        .filter(Matcher::matches)
                        .orElseThrow();
        double number = Double.parseDouble(parts.group(1));
        String unit = Objects.requireNonNullElse(parts.group(2), "");
        if (unit.matches("m?")) {
            return unit.isEmpty() ? number : number / 1000;
        }
        int power = "KMGTP".indexOf(Character.toUpperCase(unit.charAt(0))) + 1;
        return number * Math.pow(unit.endsWith("i") ? 1024 : 1000, power);
    }

    private static String text(String resource, double amount) {
        if (resource.endsWith("cpu")) {
            return Math.round(amount * 1000) + "m";
        }
        return resource.matches(".*(memory|storage)")
                ? (long) Math.ceil(amount / (1 << 20)) + "Mi"
                : Long.toString(Math.round(amount));
    }
}
