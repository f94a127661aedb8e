package dev.catamaran.tool.security;

import dev.catamaran.tool.release.Trait;

/** A hole in a server's configuration that a request can show. */
public enum Exposure {
    NO_AUTHENTICATION(
            "disabled authentication of clients",
            "give each application a user, and then set nacos.core.auth.enabled=true"),
    TOKEN_SECRET("a published token secret", Exposure.SECURE),
    SERVER_IDENTITY("a published server identity", Exposure.SECURE),
    USER_AGENT("the trusted user agent Nacos-Server", Exposure.SECURE),
    ACTUATOR("actuator routes that show settings or the heap", Exposure.SECURE),
    USER_ROUTES("the v1 routes for users and permissions, which need no login", Exposure.SECURE),
    DEFAULT_PASSWORD(
            "the default password of the user nacos",
            "give the applications users of their own, and then change it in the console");

    private static final String SECURE = "run catamaran upgrade secure with your upgrade file";

    private final String title;
    private final String remedy;

    Exposure(String title, String remedy) {
        this.title = title;
        this.remedy = remedy;
    }

    public String title() {
        return title;
    }

    /** The remedy for a server of this release. */
    public String remedy(String release) {
        return isClosedBySecure() && !Trait.RELOADS_SECURITY_SETTINGS.test(release)
                ? "upgrade to Nacos 2.5 or later, and then " + remedy
                : remedy;
    }

    /** Whether it gives an administrator's rights to anyone who has read Nacos's manual. */
    public boolean isPublishedSecret() {
        return this == TOKEN_SECRET || this == SERVER_IDENTITY;
    }

    /** Whether {@code upgrade secure} closes it. Applications depend on the others. */
    public boolean isClosedBySecure() {
        return remedy.equals(SECURE);
    }
}
