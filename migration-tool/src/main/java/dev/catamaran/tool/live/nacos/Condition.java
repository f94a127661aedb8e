package dev.catamaran.tool.live.nacos;

import java.util.List;
import java.util.Set;

/**
 * What an answer says about the server or the request. Nacos tells most of these only in words, so
 * each is recognised here, once. Spec: jraft-groups 8.1 for the codes, legacy-raft 8.4 for the
 * texts.
 */
public enum Condition {
    /** The catalog lacks the service or cluster; 1.4 says so with a 500. Never a proxy's 404. */
    NOT_IN_CATALOG(Set.of(21008), " is not found!"),
    /** Nacos 1.x gives clients an error for a service that it lacks or that is disabled. */
    NOT_SERVED(Set.of(), "not found", "disabled"),
    /** What a write or a read names does not exist. */
    ABSENT(Set.of(20004, 21003, 21008), "not found", "not exist"),
    SERVICE_EXISTS(Set.of(21007), "already exists"),
    SERVICE_HAS_INSTANCES(Set.of(21009), "has instances", "not empty"),
    /** The service is persistent and the instance ephemeral, or the reverse. */
    WRONG_KIND(Set.of(), "is persistent service", "is ephemeral service"),
    /** Health cannot be set by hand while a checker probes the instance. */
    CHECKER_ACTIVE(Set.of(), "health check is still working"),
    /** The parameter checks of Nacos 2.3 and later refused the request. */
    PARAMETER_REFUSED(Set.of(), "Param '"),
    /** Nacos 1.x refused the name of a service or cluster. */
    NAME_REFUSED(Set.of(), "can only have these characters"),
    /** A conditional publish met another content. */
    CONTENT_CHANGED(Set.of(), "md5 may have changed"),
    /** A Catamaran member has no Nacos server for configs, as opposed to one that is down. */
    NO_UPSTREAM(Set.of(), "no Nacos server is listed to serve configuration");

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Integer> codes;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> texts;

    Condition(Set<Integer> codes, String... texts) {
        this.codes = codes;
        this.texts = List.of(texts);
    }

    /** A good answer may hold any text, such as a config's content, so only its code counts. */
    boolean isSaidBy(ServerReply reply) {
        return (!codes.isEmpty() && codes.contains(reply.code()))
                || (!reply.isOk() && texts.stream().anyMatch(reply.text()::contains));
    }
}
