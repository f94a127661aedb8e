package dev.catamaran.tool.rebuild.disk;

import dev.catamaran.tool.home.HomeLayout;
import dev.catamaran.tool.model.Finding;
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
        List<Finding> findings = new ArrayList<>();
        for (Placed placed : Placement.among(plan, homes)) {
            findings.addAll(
                    SmallFiles.in(HomeLayout.of(placed.home()), plan.addressMap(), Optional.empty())
                            .byHand());
        }
        return findings;
    }

    /** The files that the home's current rebuild has left, and that nobody has changed since. */
    public static List<Finding> pending(Path home) throws IOException {
        HomeLayout layout = HomeLayout.of(home);
        Optional<RebuildHistory.Past> rebuild = RebuildHistory.of(layout).standing();
        if (rebuild.isEmpty()) {
            return List.of();
        }
        return rebuild.get().journal().stillByHand(layout).stream()
                .map(
                        file ->
                                Finding.warns(
                                        "change-by-hand",
                                        file.what(),
                                        layout.home().resolve(file.path()).toString(),
                                        "Change that by hand before you start the server."))
                .toList();
    }
}
