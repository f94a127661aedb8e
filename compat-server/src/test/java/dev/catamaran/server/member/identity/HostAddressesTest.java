package dev.catamaran.server.member.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostAddressesTest {

    private final Map<String, String> names = new HashMap<>();
    private final HostAddresses hosts =
            new HostAddresses(
                    host -> {
                        if (!names.containsKey(host)) {
                            throw new UnknownHostException(host);
                        }
                        return new InetAddress[] {InetAddress.getByName(names.get(host))};
                    });

    private String of(String host) throws UnknownHostException {
        return hosts.of(host)[0].getHostAddress();
    }

    @Test
    void aHostKeepsItsAddressWhileTheNameServiceIsAway() throws UnknownHostException {
        names.put("nacos-0", "10.0.0.1");
        assertThat(of("nacos-0")).isEqualTo("10.0.0.1");
        names.clear();
        assertThat(of("nacos-0")).isEqualTo("10.0.0.1");
        assertThat(of("nacos-0")).isEqualTo("10.0.0.1");
        assertThatThrownBy(() -> hosts.of("nacos-1")).isInstanceOf(UnknownHostException.class);

        names.put("nacos-0", "10.0.0.9");
        assertThat(of("nacos-0")).isEqualTo("10.0.0.9");
    }
}
