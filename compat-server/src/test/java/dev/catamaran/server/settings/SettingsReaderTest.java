package dev.catamaran.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.settings.DerivedIdentity;
import dev.catamaran.server.member.lookup.AddressServer;
import dev.catamaran.server.member.lookup.CachedList;
import dev.catamaran.server.settings.SettingSources.Raw;
import dev.catamaran.server.settings.SettingsReader.Reading;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsReaderTest {

    @TempDir private Path home;
    private final Map<SettingKey, Raw> commandLine = new HashMap<>();
    private final Map<String, String> set = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void nameTheHome() {
        commandLine.put(SettingKey.HOME, new Raw(home.toString(), "--home on the command line"));
    }

    @Test
    void aMemberThatWasToldNothingIsAloneOnTheDefaultPort() {
        ServerSettings settings = usable();

        assertThat(settings.self()).isEqualTo("127.0.0.1:8848");
        assertThat(settings.members()).containsExactly("127.0.0.1:8848");
        assertThat(settings.writeHold()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void startsBesideTheVariablesOfTheToolAndOfKubernetes() {
        for (String name :
                List.of(
                        "DB_USER",
                        "OLD_PASSWORD",
                        "PASSWORD",
                        "PORT",
                        "SERVICE_HOST",
                        "HEADLESS_SERVICE_PORT_HTTP",
                        "0_PORT_8848_TCP_ADDR")) {
            environment.put("CATAMARAN_" + name, "x");
        }

        assertThat(usable().self()).isEqualTo("127.0.0.1:8848");
    }

    @Test
    void readsAnIpv6AddressAndAListInUtf16() throws IOException {
        conf("application.properties", "nacos.inetutils.ip-address=::1\n");
        Files.writeString(
                home.resolve("conf/cluster.conf"),
                "[::1]\r\n[::1]:8858\r\n",
                StandardCharsets.UTF_16);

        assertThat(usable().self()).isEqualTo("[::1]:8848");
        assertThat(usable().members()).containsExactly("[::1]:8848", "[::1]:8858");
    }

    /** It elected itself, and won over the others with what it did alone. */
    @Test
    void aMemberOfSeveralDoesNotStartAloneBecauseItsListIsGone() throws IOException {
        CachedList.keep(home, List.of("127.0.0.1:8848", "127.0.0.1:8858"));
        assertThat(problems())
                .singleElement()
                .asString()
                .contains("127.0.0.1:8858", "cluster.conf", "--members 127.0.0.1:8848");
        conf("cluster.conf", "127.0.0.1\n");
        assertThat(problems()).hasSize(1);

        commandLine.put(SettingKey.MEMBERS, new Raw("127.0.0.1:8848", "--members"));
        assertThat(usable().members()).containsExactly("127.0.0.1:8848");
    }

    /** A list that has lost somebody is first compared with those of the others. */
    @Test
    void aMemberStartsWithTheLastListWhereTheWrittenOneHasLostSomebody() throws IOException {
        String[] all = {"127.0.0.1:8848", "127.0.0.1:8858", "127.0.0.1:8868"};
        CachedList.keep(home, List.of(all));
        conf("cluster.conf", "# nobody\n");
        assertThat(usable().members()).containsExactly(all);
        conf("cluster.conf", "127.0.0.1:8848\n127.0.0.1:8858\n");
        assertThat(usable().members()).containsExactly(all);

        conf("cluster.conf", "127.0.0.1:8848\n127.0.0.1:9999\n");
        assertThat(usable().members()).containsExactly("127.0.0.1:8848", "127.0.0.1:9999");
    }

    @Test
    void theCommandLineIsStrongerThanTheEnvironmentAndThatThanTheFile() throws IOException {
        conf(
                "application.properties",
                """
                catamaran.write.hold=1s
                catamaran.fence.limit=1s
                catamaran.report.interval=1s
                """);
        environment.put("CATAMARAN_WRITE_HOLD", "20s");
        environment.put("CATAMARAN_FENCE_LIMIT", "20s");
        set.put("catamaran.write.hold", "300ms");

        ServerSettings settings = usable();

        assertThat(settings.writeHold()).isEqualTo(Duration.ofMillis(300));
        assertThat(settings.fenceLimit()).isEqualTo(Duration.ofSeconds(20));
        assertThat(settings.reportInterval()).isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void aTargetVersionIsAVersionAndReachesTheJudge() {
        assertThat(usable().targetVersion()).isEmpty();

        set.put("catamaran.target-version", "0.2.0");
        assertThat(usable().judgeSettings().targetVersion())
                .hasValueSatisfying(version -> assertThat(version.text()).isEqualTo("0.2.0"));

        set.put("catamaran.target-version", "newest");
        assertThat(problems()).singleElement().asString().contains("catamaran.target-version");
    }

    @Test
    void readsAListOfMembersAsARealServerWritesIt() throws IOException {
        conf(
                "cluster.conf",
                "\uFEFF# our nodes\n10.0.0.2:8848,10.0.0.1 # two\r\n\n10.0.0.3:8850\n");
        commandLine.put(SettingKey.ADDRESS, new Raw("10.0.0.1:8848", "--address"));

        assertThat(usable().members())
                .containsExactly("10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8850");
    }

    @Test
    void leavesKeysOfARealServerAloneButForPortAndIdentity() throws IOException {
        conf(
                "application.properties",
                """
                server.port=8858
                nacos.naming.distro.taskDispatchPeriod=200
                nacos.core.auth.server.identity.key=who
                nacos.core.auth.server.identity.value=me
                """);

        ServerSettings settings = usable();

        assertThat(settings.self()).isEqualTo("127.0.0.1:8858");
        assertThat(settings.identity()).contains(new ServerSettings.Identity("who", "me"));
        assertThat(settings.toString()).doesNotContain("=me");
    }

    @Test
    void withLoginsAndNoIdentityAMemberSendsTheDerivedOneButRequiresNone() throws IOException {
        byte[] key = new byte[33];
        conf(
                "application.properties",
                "nacos.core.auth.enabled=true\nnacos.core.auth.default.token.secret.key="
                        + Base64.getEncoder().encodeToString(key));
        set.put("catamaran.config.upstream", "http://127.0.0.1:8858");

        assertThat(usable().identityHeaders())
                .isEqualTo(Map.of(DerivedIdentity.KEY, DerivedIdentity.value(key)));
        assertThat(usable().requiredIdentityHeaders()).isEmpty();
    }

    @Test
    void aHoldThatIsSetAppliesToEveryClient() {
        assertThat(usable().longWriteHold()).isEqualTo(Duration.ofSeconds(40));

        set.put("catamaran.write.hold", "2s");

        assertThat(usable().longWriteHold()).isEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void aMisspeltKeyIsAnErrorThatNamesTheNearestAndItsSource() throws IOException {
        conf("application.properties", "catamaran.write.hodl=1s\n");
        environment.put("CATAMARAN_FENCE_LIMITS", "1s");
        set.put("catamaran.adress", "127.0.0.1:1");

        assertThat(problems())
                .anySatisfy(
                        line ->
                                assertThat(line)
                                        .contains("catamaran.write.hodl")
                                        .contains("application.properties")
                                        .endsWith("catamaran.write.hold"))
                .anySatisfy(line -> assertThat(line).endsWith("CATAMARAN_FENCE_LIMIT"))
                .anySatisfy(
                        line -> assertThat(line).contains("--set").endsWith("catamaran.address"))
                .hasSize(3);
    }

    @Test
    void aBadValueNamesKeyValueAndForm() {
        set.put("catamaran.write.hold", "soon");
        set.put("catamaran.address", "127.0.0.1:99999");
        set.put("catamaran.downgrade.policy", "maybe");
        set.put("catamaran.identity.key", "who");

        assertThat(problems())
                .anyMatch(line -> line.contains("'soon'") && line.contains("500ms"))
                .anyMatch(line -> line.contains("'127.0.0.1:99999'") && line.contains("IP:PORT"))
                .anyMatch(line -> line.contains("'maybe'") && line.contains("never"))
                .anyMatch(line -> line.contains("set together"))
                .hasSize(4);
    }

    @Test
    void aMemberNamedTwiceAndOneThatIsNoAddressAreErrors() {
        set.put("catamaran.members", "127.0.0.1:8848,127.0.0.1:8848,here");

        assertThat(problems())
                .anyMatch(line -> line.contains("127.0.0.1:8848 stands twice"))
                .anyMatch(line -> line.contains("'here'"));
    }

    @Test
    void allMembersArePlannedUnlessSomeAreNamed() {
        set.put("catamaran.members", "127.0.0.1:8848,127.0.0.1:8858,127.0.0.1:8868");
        assertThat(usable().planned()).isEqualTo(usable().members());
        assertThat(usable().realServers()).isEmpty();

        set.put("catamaran.planned", "127.0.0.1:8848");
        assertThat(usable().planned()).containsExactly("127.0.0.1:8848");
        assertThat(usable().realServers()).containsExactly("127.0.0.1:8858", "127.0.0.1:8868");
    }

    @Test
    void aPlanThatLeavesThisMemberOutOrNamesAStrangerIsAnError() {
        set.put("catamaran.members", "127.0.0.1:8848,127.0.0.1:8858");
        set.put("catamaran.planned", "127.0.0.1:8858,127.0.0.1:9999");

        assertThat(problems())
                .anyMatch(line -> line.contains("127.0.0.1:9999") && line.contains("no member"))
                .anyMatch(line -> line.contains("does not name this member 127.0.0.1:8848"))
                .hasSize(2);
    }

    @Test
    void whoHasLeftTheListMayStayInThePlan() throws IOException {
        set.put("catamaran.planned", "127.0.0.1:8848,127.0.0.1:8858");
        conf("cluster.conf", "127.0.0.1:8848\n");

        assertThat(usable().planned()).containsExactly("127.0.0.1:8848");

        conf("cluster.conf", "127.0.0.1:8848\n127.0.0.1:8868\n");
        set.put("catamaran.join", "yes");

        assertThat(usable().planned()).containsExactly("127.0.0.1:8848");
        assertThat(usable().listSource()).isPresent();
    }

    @Test
    void allSeatsOfRealServersCanBePlanned() throws IOException {
        conf("cluster.conf", "127.0.0.1:8848\n127.0.0.1:8868\n");
        set.put("catamaran.join", "yes");
        set.put("catamaran.planned", "127.0.0.1:8848,127.0.0.1:8868");

        assertThat(usable().joins()).isTrue();
    }

    @Test
    void takesTheListOfRealServersWhereTheyWouldFindIt() throws IOException {
        conf(
                "application.properties",
                "server.port=8858\nnacos.member.list=127.0.0.1,10.0.0.2:8848");
        assertThat(usable().members()).containsExactly("10.0.0.2:8848", "127.0.0.1:8858");

        environment.put("nacos_member_list", "127.0.0.1:8858");
        assertThat(usable().members()).containsExactly("127.0.0.1:8858");

        conf("cluster.conf", "127.0.0.1\n10.0.0.3:8848\n");
        assertThat(usable().members()).containsExactly("10.0.0.3:8848", "127.0.0.1:8858");
        assertThat(usable().listSource()).isPresent();
    }

    @Test
    void fetchesTheListFromWhereItIsToldTo() throws IOException {
        try (AddressServer server =
                new AddressServer(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        () -> "127.0.0.1:8848\n10.0.0.2")) {
            set.put("catamaran.members", "http://" + server.address() + "/nacos/serverlist");
            assertThat(usable().members()).containsExactly("10.0.0.2:8848", "127.0.0.1:8848");
            assertThat(usable().listSource()).isPresent();

            set.clear();
            environment.put("address_server_domain", "127.0.0.1");
            int port = URI.create("http://" + server.address()).getPort();
            environment.put("address_server_port", Integer.toString(port));
            conf("application.properties", "nacos.core.member.lookup.type=address-server\n");
            conf("cluster.conf", "127.0.0.1:8848\n");
            assertThat(usable().members()).containsExactly("10.0.0.2:8848", "127.0.0.1:8848");
        }
    }

    @Test
    void aNameOfDnsNeedsTheNumberOfMembers() {
        set.put("catamaran.members", "dns:127.0.0.1");
        assertThat(problems()).singleElement().asString().contains("catamaran.members.count");

        set.put("catamaran.members.count", "many");
        assertThat(problems()).singleElement().asString().contains("'many'", "a whole number");

        set.put("catamaran.members.count", "1");
        assertThat(usable().members()).containsExactly("127.0.0.1:8848");

        set.put("catamaran.members", "dns:a name");
        assertThat(problems()).singleElement().asString().contains("'dns:a name'");
    }

    private void conf(String name, String text) throws IOException {
        Files.createDirectories(home.resolve("conf"));
        Files.writeString(home.resolve("conf").resolve(name), text);
    }

    private ServerSettings usable() {
        Reading reading = SettingsReader.read(commandLine, set, Map.of(), environment);
        assertThat(reading).isInstanceOf(Reading.Usable.class);
        return ((Reading.Usable) reading).settings();
    }

    private List<String> problems() {
        Reading reading = SettingsReader.read(commandLine, set, Map.of(), environment);
        assertThat(reading).isInstanceOf(Reading.Unusable.class);
        return ((Reading.Unusable) reading).problems();
    }
}
