package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Why this member answers no client at all, whatever it holds; empty while it may answer. It is
 * beside servers that would not see what it took, or hears of no change any more.
 */
public final class OutOfService implements Supplier<Optional<String>> {

    private final Supplier<Membership> list;
    private final Supplier<List<String>> unlistedBy;
    private final Supplier<Optional<String>> login;

    /**
     * Looks at what is known at each question.
     *
     * @param list the list that this member goes by
     * @param unlistedBy other members of ours that go by a list without this one
     */
    public OutOfService(Supplier<Membership> list, Supplier<List<String>> unlistedBy) {
        this(list, unlistedBy, Optional::empty);
    }

    /**
     * The same for a member that may have to check logins.
     *
     * @param login why it cannot check them yet
     */
    public OutOfService(
            Supplier<Membership> list,
            Supplier<List<String>> unlistedBy,
            Supplier<Optional<String>> login) {
        this.login = login;
        this.list = requireNonNull(list, "list is null");
        this.unlistedBy = requireNonNull(unlistedBy, "unlistedBy is null");
    }

    @Override
    public Optional<String> get() {
        Membership now = list.get();
        if (!now.sharesGroups()) {
            return Optional.of(
                    "the member list names Nacos servers that are not to be replaced "
                            + now.real()
                            + "; this member is not in their groups and serves no clients beside"
                            + " them");
        }
        List<String> without = unlistedBy.get();
        // one that struck this member out by mistake is no cluster without it
        return 2 * without.size() <= now.listed().size() - 1
                ? login.get()
                : Optional.of(
                        without
                                + " go by a list without this member "
                                + now.self()
                                + ", so it hears of no change; ask one of them. If it has left,"
                                + " stop it; if it shall join, order that: POST"
                                + " /catamaran/v1/members");
    }
}
