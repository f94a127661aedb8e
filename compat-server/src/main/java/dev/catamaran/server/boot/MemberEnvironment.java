package dev.catamaran.server.boot;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Spring's settings in a member. Spring would obey the process's variables and JVM properties,
 * which in a Nacos container are meant for Nacos and could move or close the HTTP port. Only those
 * for logging and for Tomcat's limits are passed on.
 */
final class MemberEnvironment extends AbstractEnvironment {
    private static final Pattern PASSED_ON =
            Pattern.compile("(?i)(logging[._](level|logback|pattern|file)|server[._]tomcat)[._].*");

    MemberEnvironment(Map<String, ?> properties, Map<String, ?> variables) {
        getPropertySources()
                .addLast(
                        new MapPropertySource(
                                StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME,
                                passedOn(properties)));
        getPropertySources()
                .addLast(
                        new SystemEnvironmentPropertySource(
                                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                                passedOn(variables)));
    }

    static MemberEnvironment ofThisProcess() {
        return new MemberEnvironment(
                new StandardEnvironment().getSystemProperties(), System.getenv());
    }

    private static Map<String, Object> passedOn(Map<String, ?> all) {
        Map<String, Object> some = new HashMap<>(all);
        some.keySet().removeIf(key -> !PASSED_ON.matcher(key).matches());
        return some;
    }
}
