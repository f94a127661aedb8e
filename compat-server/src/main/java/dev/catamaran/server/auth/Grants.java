package dev.catamaran.server.auth;

import dev.catamaran.registry.records.ServiceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Nacos's tables of roles and permissions, and what they allow. Pure. */
public final class Grants {

    private static final String ADMIN_ROLE = "ROLE_ADMIN";

    public record Role(String username, String role) {}

    public record Permission(String role, String resource, String action) {}

    /** Both tables, as they are stored. */
    public record Tables(List<Role> roles, List<Permission> permissions) {}

    private record Rule(Pattern resource, String action) {}

    private final Set<String> admins = new HashSet<>();
    private final Map<String, List<Rule>> rules = new HashMap<>();

    public Grants(Tables tables) {
        Map<String, List<Rule>> byRole = new HashMap<>();
        for (Permission permission : tables.permissions()) {
            pattern(permission.resource())
                    .ifPresent(
                            pattern ->
                                    byRole.computeIfAbsent(
                                                    permission.role(), added -> new ArrayList<>())
                                            .add(new Rule(pattern, permission.action())));
        }
        for (Role role : tables.roles()) {
            if (role.role().equals(ADMIN_ROLE)) {
                admins.add(role.username());
            }
            rules.computeIfAbsent(role.username(), added -> new ArrayList<>())
                    .addAll(byRole.getOrDefault(role.role(), List.of()));
        }
    }

    /** Nacos reads a resource as a regular expression. One that is none grants nothing. */
    private static Optional<Pattern> pattern(String resource) {
        try {
            return Optional.of(Pattern.compile(resource.replace("*", ".*")));
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }

    /** The name in the table of roles: the given one, or else the only one that differs in case. */
    String storedName(String user) {
        if (rules.containsKey(user)) {
            return user;
        }
        List<String> alike = rules.keySet().stream().filter(user::equalsIgnoreCase).toList();
        return alike.size() == 1 ? alike.get(0) : user;
    }

    public boolean isAdmin(String user) {
        return admins.contains(user);
    }

    /**
     * Whether a user may read or write a service. Writing does not imply reading.
     *
     * @param service its group or name is {@code *} if the call is about all of them
     */
    public boolean allows(String user, ServiceKey service, Action action) {
        if (isAdmin(user)) {
            return true;
        }
        String rest = ":" + service.group() + ":naming/" + service.name();
        // grants name the default namespace by an empty text, or by its id
        List<String> resources =
                service.namespace().equals(ServiceKey.DEFAULT_NAMESPACE)
                        ? List.of(rest, service.namespace() + rest)
                        : List.of(service.namespace() + rest);
        for (Rule rule : rules.getOrDefault(user, List.of())) {
            if (rule.action().contains(action.letter())
                    && resources.stream().anyMatch(rule.resource().asMatchPredicate())) {
                return true;
            }
        }
        return false;
    }
}
