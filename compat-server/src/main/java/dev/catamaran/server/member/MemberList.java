package dev.catamaran.server.member;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The member list that this member lives by. One thread changes it, anybody reads. */
public final class MemberList implements Supplier<Membership> {

    private final List<Consumer<Membership>> listeners = new CopyOnWriteArrayList<>();
    private volatile Membership now;
    private volatile Optional<String> refused = Optional.empty();
    private volatile Optional<String> struck = Optional.empty();

    private volatile Optional<String> remark = Optional.empty();

    public MemberList(Membership first) {
        this.now = requireNonNull(first, "first is null");
    }

    @Override
    public Membership get() {
        return now;
    }

    /** Why the list that is written now is not the one in force; empty when it is. */
    public Optional<String> refused() {
        return refused;
    }

    /** Calls {@code listener} with each new list, on the thread that found it. */
    public void onChange(Consumer<Membership> listener) {
        listeners.add(requireNonNull(listener, "listener is null"));
    }

    void become(Membership next) {
        now = next;
        refused = Optional.empty();
        struck = Optional.empty();
        listeners.forEach(listener -> listener.accept(next));
    }

    /** A member that the written list lacks, where that alone keeps it from being taken. */
    public Optional<String> struck() {
        return struck;
    }

    /**
     * What the source knows beside the list, see {@link ListSource#remark}; it holds up no order.
     */
    public Optional<String> remark() {
        return remark;
    }

    void remark(Optional<String> said) {
        remark = said;
    }

    void keep(Optional<String> because) {
        keep(because, Optional.empty());
    }

    /** Goes on by the list in force, which alone still names {@code lacking}. */
    void keep(Optional<String> because, Optional<String> lacking) {
        refused = because;
        struck = lacking;
    }
}
