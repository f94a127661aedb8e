package dev.catamaran.server.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.registry.records.SwitchRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserAgentTest {

    @ParameterizedTest
    @CsvSource({
        "Nacos-Java-Client:v1.4.8,              true,  true,  false, false",
        "Nacos-Java-Client:v2.0.0-BETA,         true,  true,  false, false",
        "Nacos-Java-Client:v1.0.0,              true,  true,  true,  false",
        "Nacos-Java-Client:v0.9.1,              false, true,  false, false",
        "Nacos-Java-Client,                     false, false, false, false",
        "Nacos-Java-Client:vunknown,            false, false, false, false",
        "Nacos-Go-Client:v99999999999999999999, false, true,  false, false",
        "Nacos-go-Client:v1.0.0,                false, false, false, false",
        "Nacos-CSharp-Client:v0.8.5,            false, false, false, false",
        "Nacos-CSharp-Client:v1.3.10,           false, true,  false, false",
        "Nacos-C-Client:v1.0.8,                 false, false, false, false",
        "vip-client4cpp:v1.0.12,                false, true,  false, false",
        "Nacos-DNS:v1.0.1,                      false, true,  false, true",
        "Nacos-DNS:v1.6.7,                      false, true,  false, false",
        "Nacos-Python-Client:v0.1.16,           false, false, false, false",
        "'',                                    false, false, false, false"
    })
    void tellsClientsApart(String text, boolean java, boolean push, boolean node, boolean oldDns) {
        UserAgent agent = new UserAgent(text);

        assertThat(agent.isJava()).isEqualTo(java);
        assertThat(agent.takesUdpPush(SwitchRecord.DEFAULTS)).isEqualTo(push);
        assertThat(agent.mayBeNode()).isEqualTo(node);
        assertThat(agent.isOldDns()).isEqualTo(oldDns);
    }

    @Test
    void theSwitchesDecideWhoGetsPushes() {
        UserAgent agent = new UserAgent("Nacos-Java-Client:v1.4.8");

        assertThat(agent.takesUdpPush(with("pushVersion", "java:1.4.8"))).isTrue();
        assertThat(agent.takesUdpPush(with("pushVersion", "java:1.10.0"))).isFalse();
        assertThat(agent.takesUdpPush(with("pushEnabled", "false"))).isFalse();
    }

    private static SwitchRecord with(String entry, String value) {
        return SwitchEntries.set(SwitchRecord.DEFAULTS, entry, value);
    }
}
