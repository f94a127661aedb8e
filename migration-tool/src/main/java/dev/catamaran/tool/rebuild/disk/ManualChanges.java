package dev.catamaran.tool.rebuild.disk;

import static java.util.Objects.requireNonNull;

import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.Finding;
import dev.catamaran.tool.model.Member;
import dev.catamaran.tool.rebuild.AddressMap;
import dev.catamaran.tool.rebuild.RebuildPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warnings about the files with old addresses that a rebuild leaves to the operator. */
public final class ManualChanges {

    private ManualChanges() {}

    /** The files that applying the plan will leave, in those of its homes that are given. */
    public static List<Finding> planned(RebuildPlan plan, List<Path> homes) throws IOException {
        return plannedIn(plan, Placement.among(plan, homes));
    }

    /** The same for homes that may lie elsewhere than the plan says. */
    public static List<Finding> plannedIn(RebuildPlan plan, List<Placed> homes) throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (Placed placed : homes) {
            findings.addAll(
                    SmallFiles.in(HomeLayout.of(placed.home()), plan.addressMap(), Optional.empty())
                            .byHand());
        }
        return findings;
    }

    /** The files that the home's current rebuild has left, and that are not corrected yet. */
    public static List<Finding> pending(Path home) throws IOException {
        HomeLayout layout = HomeLayout.of(home);
        Optional<RebuildHistory.Past> rebuild = RebuildHistory.of(layout).standing();
        return rebuild.isEmpty() ? List.of() : pending(layout, rebuild.get().journal());
    }

    static List<Finding> pending(HomeLayout layout, Journal journal) throws IOException {
        List<Finding> findings = new ArrayList<>();
        AddressMap map = journal.addressMap();
        // in an edited file, a host that another member has taken over may be meant
        List<Member> old = OldAddressSettings.vacated(map);
        for (FileByHand file : journal.stillByHand(layout)) {
            if (Path.of(file.path()).equals(Path.of(OldAddressSettings.PATH))) {
                old = OldAddressSettings.moved(map);
            } else {
                findings.add(
                        warning(
                                layout,
                                file,
                                file.what(),
                                "Change that by hand before you start the server."));
            }
        }
        OldAddressSettings.find(layout, old).ifPresent(findings::add);
        return findings;
    }

    /** The files that the operator has edited for this rebuild, which an undo does not restore. */
    static List<Finding> toRevert(HomeLayout layout, Journal journal) throws IOException {
        List<Finding> findings = new ArrayList<>();
        for (FileByHand file : requireNonNull(journal.byHand())) {
            if (!file.isAsItWas(layout)) {
                findings.add(
                        warning(
                                layout,
                                file,
                                "the file was edited after the rebuild, and stays as it is",
                                "Put the old addresses back before you start the server."));
            }
        }
        return findings;
    }

    private static Finding warning(HomeLayout layout, FileByHand file, String what, String todo) {
        return Finding.warns(
                "change-by-hand", what, layout.home().resolve(file.path()).toString(), todo);
    }
}
