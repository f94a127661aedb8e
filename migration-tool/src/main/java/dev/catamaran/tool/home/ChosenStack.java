package dev.catamaran.tool.home;

import dev.catamaran.registry.digest.RegistryTable;
import dev.catamaran.registry.home.StackChoice;
import dev.catamaran.registry.home.UpgradeFlag;
import dev.catamaran.tool.home.StackRecords.Stack;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The stack that holds a home's records, by the rule of {@link StackChoice}.
 *
 * @param stack empty if the home has none, or does not tell
 * @param finding what the operator must know of the other stack
 */
record ChosenStack(Optional<Stack> stack, Optional<HomeFinding> finding) {

    static ChosenStack of(
            Path home,
            UpgradeFlag flag,
            StackChoice.Server server,
            Optional<StackRecords> legacy,
            Optional<StackRecords> jraft) {
        if (jraft.isEmpty()) {
            return new ChosenStack(legacy.map(StackRecords::stack), Optional.empty());
        }
        RegistryTable old = legacy.map(one -> one.records().table()).orElse(RegistryTable.EMPTY);
        RegistryTable groups = jraft.get().records().table();
        StackChoice choice =
                StackChoice.of(flag, server, old.recordCount() > 0, groups.recordCount() > 0);
        Stack stack = choice.isLegacy() && legacy.isPresent() ? Stack.LEGACY : Stack.JRAFT;
        return new ChosenStack(
                choice == StackChoice.UNKNOWN ? Optional.empty() : Optional.of(stack),
                finding(choice, home, old, groups));
    }

    private static Optional<HomeFinding> finding(
            StackChoice choice, Path home, RegistryTable old, RegistryTable groups) {
        return switch (choice) {
            case LEGACY, JRAFT -> Optional.empty();
            case JRAFT_BESIDE_UNREAD_LEGACY -> unread(home, old, groups);
            case LEGACY_HIDDEN ->
                    Optional.of(
                            HomeFinding.note(
                                    old.recordCount()
                                            + " records of the 1.x store lie here and are taken"
                                            + " for the home's records. The 2.x groups are empty;"
                                            + " if it answers from these, the server does not read"
                                            + " them",
                                    home,
                                    "If they are still wanted, carry them over: catamaran migrate"
                                            + " --from "
                                            + home
                                            + " --to URL"));
            case JRAFT_HIDDEN ->
                    Optional.of(
                            HomeFinding.note(
                                    groups.recordCount()
                                            + " records of the 2.x groups are taken for the home's"
                                            + " records, though upgrade.state says that the server"
                                            + " fell back to its 1.x store, which is empty",
                                    home,
                                    "Check that they are still wanted: catamaran inspect --records "
                                            + home));
            case UNKNOWN ->
                    Optional.of(
                            HomeFinding.note(
                                    ("the home does not tell whether its server answered from the"
                                                    + " 1.x store (%d records) or from the 2.x"
                                                    + " groups (%d records)")
                                            .formatted(old.recordCount(), groups.recordCount()),
                                    home.resolve("data/upgrade.state"),
                                    "Export from the running server, or choose: catamaran inspect"
                                            + " --stack legacy|jraft --export FILE "
                                            + home));
        };
    }

    /** A standalone 2.0 copies its services into the 1.x store; such copies are no news. */
    private static Optional<HomeFinding> unread(
            Path home, RegistryTable old, RegistryTable groups) {
        long missing =
                old.entries().values().stream()
                        .filter(
                                entry ->
                                        groups.entry(entry.key())
                                                .filter(
                                                        now ->
                                                                now.instances()
                                                                        .keySet()
                                                                        .containsAll(
                                                                                entry.instances()
                                                                                        .keySet()))
                                                .isEmpty())
                        .count();
        if (missing == 0) {
            return Optional.empty();
        }
        return Optional.of(
                HomeFinding.note(
                        "the 1.x store has "
                                + missing
                                + " services that the 2.x groups lack in whole or in part. The"
                                + " server does not read them, and they are left out",
                        home,
                        "If they are still wanted: catamaran inspect --stack legacy --export FILE "
                                + home));
    }
}
