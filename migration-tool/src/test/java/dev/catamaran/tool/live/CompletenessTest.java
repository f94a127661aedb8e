package dev.catamaran.tool.live;

import static dev.catamaran.tool.records.SomeRecords.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.registry.records.ServiceEntry;
import dev.catamaran.tool.live.FakeNacos.Kind;
import dev.catamaran.tool.live.nacos.LiveServer;
import dev.catamaran.tool.live.reading.LiveReading;
import dev.catamaran.tool.live.reading.LiveRegistry;
import dev.catamaran.tool.records.SomeRecords;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A live source is read whole, or the reading says what it lacks. */
class CompletenessTest {

    private static final ServiceEntry ORDERS = service("public", "orders", 80);
    private static final ServiceEntry STOCK = service("dev", "stock", 80);

    @ParameterizedTest
    @EnumSource(Kind.class)
    void findsANamespaceThatNobodyCreated(Kind kind) throws IOException {
        try (FakeNacos fake = holding(kind, ORDERS, STOCK)) {
            LiveReading reading = read(fake);

            assertThat(reading.table().entries()).containsOnlyKeys(ORDERS.key(), STOCK.key());
            assertThat(reading.doubts()).isEmpty();
            assertThat(reading.missing()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V2", "V3"})
    void doubtsAServerWhoseGroupsNeverElected(Kind kind) throws IOException {
        try (FakeNacos fake = holding(kind)) {
            fake.elected = false;

            assertThat(read(fake).doubts()).singleElement().asString().contains("no raft leader");
            try (LiveRegistry registry = connect(fake)) {
                assertThatThrownBy(registry::requireReady).isInstanceOf(RefusedException.class);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    V1_RAFT | /raft/state | {"peers":[{"state":"CANDIDATE"},{"state":"FOLLOWER"}]} | no raft leader
                    V2 | /self | {"data":{"extendInfo":{"raftMetaData":{"metaDataMap":{"naming_service_metadata":{"errMsg":"ESTATEMACHINE"}}}}}} | ESTATEMACHINE
                    V2 | /service/names | {"META-INF/services":{"public":["G@@orders"]},"count":3} | counts 3
                    V2 | /service/names | {"renamed":{},"count":0} | namespaces may be missing
                    """)
    void doubtsAServerThatAnswers(Kind kind, String route, String body, String doubt)
            throws IOException {
        try (FakeNacos fake = holding(kind, ORDERS)) {
            fake.answering(route, 200, body);

            assertThat(read(fake).doubts()).singleElement().asString().contains(doubt);
        }
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:7848, 0", "127.0.0.2:7848, 1"})
    void takesAGroupOfThisServerAloneForElected(String member, int doubts) throws IOException {
        try (FakeNacos fake = holding(Kind.V2, ORDERS)) {
            fake.answering(
                    "/self",
                    200,
                    """
                    {"data":{"ip":"127.0.0.1","extendInfo":{"raftPort":"7848","raftMetaData":{
                    "metaDataMap":{"naming_persistent_service_v2":%1$s,
                    "naming_service_metadata":%1$s,"naming_instance_metadata":%1$s}}}}}
                    """
                            .formatted("{\"raftGroupMember\":[\"" + member + "\"]}"));

            assertThat(read(fake).doubts()).hasSize(doubts);
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 200, 0", "'', 500, 1", "'', 0, 1", "',\"127.0.0.2:7848\"', 200, 1"})
    void asksOnlyASingleServerWhetherItLeadsAnUnreportedGroup(String peers, int code, int doubts)
            throws IOException {
        try (FakeNacos fake = holding(Kind.V2, ORDERS)) {
            fake.answering(
                    "/self",
                    200,
                    """
                    {"data":{"ip":"127.0.0.1","extendInfo":{"raftPort":"7848","raftMetaData":{
                     "metaDataMap":{"naming_persistent_service_v2":{"leader":"127.0.0.1:7848",
                      "raftGroupMember":["127.0.0.1:7848"%s]}}}}}}
                    """
                            .formatted(peers));
            fake.raftCommandCode = code;

            assertThat(read(fake).doubts()).hasSize(doubts);
        }
    }

    @Test
    void doubtsAListOfNamespacesThatTheUserMayNotRead() throws IOException {
        try (FakeNacos fake = holding(Kind.V2, ORDERS).wanting("reader")) {
            fake.answering("/service/names", 403, "authorization failed!");
            Credentials reader = new Credentials("reader", FakeNacos.PASSWORD);
            try (LiveRegistry registry =
                    LiveRegistry.connect(new LiveServer(fake.address(), reader), Set.of(), 2)) {
                assertThat(registry.readAsSource(Progress.SILENT).doubts())
                        .singleElement()
                        .asString()
                        .contains("403", "admin");
            }
        }
    }

    @Test
    void findsThroughItsClientsWhatNoListOfNamespacesShows() throws IOException {
        try (FakeNacos fake =
                holding(Kind.V2, ORDERS, service("dev", "stock", 81)).hidingNamespaces()) {
            assertThat(read(fake).table().entry(STOCK.key())).isPresent();
        }
    }

    @Test
    void keepsA3xServiceWhoseMetadataSaysNotFound() throws IOException {
        ServiceEntry odd =
                ORDERS.withInstance(
                        ORDERS.instanceAt("127.0.0.9", 80)
                                .orElseThrow()
                                .withMetadata(new TreeMap<>(Map.of("fallback", "page not found"))));
        try (FakeNacos fake = holding(Kind.V3, odd)) {
            assertThat(read(fake).table().instanceCount()).isOne();
        }
    }

    @Test
    void namesAServiceThatIsListedAndNotFound() throws IOException {
        try (FakeNacos fake = holding(Kind.V1_CATALOG, ORDERS)) {
            fake.answering("/catalog/service", 404, "service is not found!");

            assertThat(read(fake).missing()).singleElement().asString().contains("orders");
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void marksAConfiguredServiceOfEphemeralInstances(Kind kind) throws IOException {
        ServiceEntry web = SomeRecords.ephemeral("web", 0.5f);
        try (FakeNacos fake = holding(kind, web)) {
            ServiceEntry read = read(fake).table().entry(web.key()).orElseThrow();

            assertThat(read.service().ephemeral()).isTrue();
            assertThat(read.instances()).isEmpty();
        }
    }

    @Test
    void doubtsAServerThatFillsUpDuringTheReading() throws IOException {
        ServiceEntry replayed = service("public", "orders", IntStream.range(1, 200).toArray());
        try (FakeNacos fake = holding(Kind.V2)) {
            fake.reads =
                    (path, params) -> {
                        if (path.endsWith("/client/list")) {
                            fake.holding(SomeRecords.of(replayed));
                        }
                        return Optional.empty();
                    };

            assertThat(read(fake).doubts()).singleElement().asString().contains("replaying");
        }
    }

    private static FakeNacos holding(Kind kind, ServiceEntry... entries) throws IOException {
        return new FakeNacos(kind).holding(SomeRecords.of(entries));
    }

    private static LiveReading read(FakeNacos fake) throws IOException {
        try (LiveRegistry registry = connect(fake)) {
            return registry.readAsSource(Progress.SILENT);
        }
    }

    private static LiveRegistry connect(FakeNacos fake) throws IOException {
        return LiveRegistry.connect(
                new LiveServer(fake.address(), Credentials.NONE, Duration.ofMillis(400)),
                Set.of(),
                2);
    }
}
