package dev.catamaran.tool.upgrade.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BalancersTest {
    @Test
    void protectionIsClaimedOnlyForAProxyWithItsOwnUser() {
        Balancers seen = new Balancers(List.of("nftables", "proxy=haproxy=", "proxy=nginx=33"));
        assertThat(seen.proxyUsers()).containsExactly("33");
        assertThat(seen.describe("a:8848"))
                .satisfiesExactly(
                        note -> assertThat(note).contains("haproxy", "Hooks"),
                        note -> assertThat(note).contains("nginx").doesNotContain("Hooks"));
    }

    @Test
    void keepalivedAloneIsNamedButMayServeOnlyAProxy() {
        Balancers seen = new Balancers(List.of("iptables", "manager=keepalived"));
        assertThat(seen.hasFloatingAddress()).isFalse();
        assertThat(seen.describe("a:8848")).singleElement().asString().contains("keepalived");
    }

    @Test
    void aProxyOnTheDriversMachineIsNamedOnce() {
        assertThat(
                        Balancers.describeLocal(
                                Stream.of(
                                        "nginx: worker process",
                                        "/usr/sbin/nginx -g daemon",
                                        "vi /etc/haproxy",
                                        "envoy-exporter",
                                        "haproxy -f a.cfg"),
                                new Balancers(List.of("proxy=haproxy="))::warnsOf))
                .singleElement()
                .asString()
                .startsWith("nginx");
    }
}
