package dev.catamaran.tool.migrate;

import dev.catamaran.tool.home.HomeContents;
import dev.catamaran.tool.home.HomeFinding;
import dev.catamaran.tool.home.HomeInspection;
import dev.catamaran.tool.home.HomeInspector;
import dev.catamaran.tool.home.HomeReader;
import dev.catamaran.tool.home.HomeRecords;
import dev.catamaran.tool.home.StackRecords;
import dev.catamaran.tool.jraftdisk.StoreFacts;
import dev.catamaran.tool.records.RecordSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads stopped homes. Of several members of one cluster with raft groups, the one that is furthest
 * in every group holds what the others hold.
 */
final class HomeLoading {

    private static final Logger LOG = LoggerFactory.getLogger(HomeLoading.class);

    private static final Comparator<StoreFacts> ADVANCE =
            Comparator.comparingLong(StoreFacts::lastTerm).thenComparingLong(StoreFacts::lastIndex);

    private HomeLoading() {}

    /**
     * The records of the homes, or why they cannot be used.
     *
     * @throws IOException if RocksDB cannot be loaded
     */
    static Loaded load(List<Path> homes) throws IOException {
        for (Path home : homes) {
            if (HomeInspector.hasGroups(home)) {
                return withGroups(homes);
            }
        }
        HomeContents contents = HomeReader.salvage(homes);
        if (contents instanceof HomeContents.Records files) {
            return loaded(RecordSet.of(files.records()), "", files.unreadable());
        }
        return new Loaded.Refused(((HomeContents.Refused) contents).text());
    }

    private static Loaded loaded(RecordSet records, String version, List<HomeFinding> findings) {
        List<String> missing =
                findings.stream().filter(HomeFinding::oneRecord).map(HomeFinding::text).toList();
        return new Loaded.Records(records, version, false, missing, List.of());
    }

    private static boolean isUsable(HomeRecords records) {
        return records.primary().isPresent()
                && records.findings().stream().allMatch(one -> !one.blocks() || one.oneRecord());
    }

    private static Loaded withGroups(List<Path> homes) throws IOException {
        List<HomeInspection> all = new ArrayList<>();
        try (HomeInspector inspector = HomeInspector.open(Optional.empty())) {
            for (Path home : homes) {
                HomeInspector.Answer answer = inspector.inspect(home);
                if (answer instanceof HomeInspector.Answer.NoHome none) {
                    return new Loaded.Refused(none.finding().text());
                }
                HomeInspection inspection = ((HomeInspector.Answer.Inspected) answer).inspection();
                if (!isUsable(inspection.records())) {
                    return new Loaded.Refused(
                            "the records of " + home + " are not complete: " + reasons(inspection));
                }
                all.add(inspection);
            }
        }
        return furthest(all)
                .map(HomeLoading::records)
                .orElseGet(
                        () ->
                                new Loaded.Refused(
                                        "none of the homes is furthest in every raft group, so none"
                                                + " holds all. Start the cluster once, or name"
                                                + " the one home to read (catamaran inspect)."));
    }

    private static String reasons(HomeInspection inspection) {
        HomeRecords records = inspection.records();
        return records.findings().stream()
                .filter(one -> one.blocks() || records.otherStack().equals(Optional.of(one)))
                .map(HomeFinding::text)
                .collect(
                        Collectors.joining(
                                "\n  ",
                                "\n  ",
                                records.isReadable()
                                        ? ""
                                        : "\n" + HomeRecords.PARTIAL_EXPORT_ADVICE));
    }

    private static Optional<HomeInspection> furthest(List<HomeInspection> all) {
        return all.stream()
                .filter(one -> all.stream().allMatch(other -> reaches(one, other)))
                .findFirst();
    }

    private static boolean reaches(HomeInspection one, HomeInspection other) {
        Map<String, StoreFacts> stores =
                one.stores().stream()
                        .collect(Collectors.toMap(StoreFacts::group, Function.identity()));
        return other.stores().stream()
                .filter(store -> !store.group().equals("nacos_config"))
                .allMatch(
                        store -> {
                            StoreFacts ours = stores.get(store.group());
                            return ours != null && ADVANCE.compare(ours, store) >= 0;
                        });
    }

    private static Loaded records(HomeInspection inspection) {
        HomeRecords records = inspection.records();
        Optional<StackRecords> wanted = records.answered();
        records.otherStack().ifPresent(note -> LOG.warn("{}", note.text()));
        // a running server does not write to a 1.x store that it does not read
        boolean unread =
                records.otherStack().isPresent()
                        && records.primary().equals(Optional.of(StackRecords.Stack.LEGACY));
        if (!unread && inspection.use() == HomeInspection.Use.IN_USE) {
            return new Loaded.Refused(
                    "a server runs on "
                            + records.home()
                            + ", and its last writes may be missing there. Name its address"
                            + " instead (http://host:8848), or stop it. If 1.x records are meant"
                            + " that it does not read: copy data/naming aside and name the copy.");
        }
        return wanted.<Loaded>map(
                        stack ->
                                loaded(
                                        stack.records(),
                                        records.version().text(),
                                        records.findings()))
                .orElseGet(() -> new Loaded.Refused(records.home() + " holds no records."));
    }
}
