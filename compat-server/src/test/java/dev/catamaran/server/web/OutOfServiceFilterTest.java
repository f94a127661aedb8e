package dev.catamaran.server.web;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutOfServiceFilterTest {
    @ParameterizedTest
    @CsvSource({
        "/nacos/v1/ns/instance/beat, Nacos-Server:1.4.6, '', true",
        "/nacos/v1/ns/instance, Nacos-Server:1.4.6, true, true",
        "/nacos/v1/ns/instance, Nacos-Server:1.4.6, false, false",
        "/nacos/v1/ns/instance/list, Nacos-Server:1.4.6, '', false",
        "/nacos/v1/ns/instance, Nacos-Java-Client:v1.4.6, true, false",
        "/nacos/v2/ns/service, curl, '', false",
        "/nacos/v1/ns/operator/metrics, curl, '', true"
    })
    void letsThroughOnlyOperatorsAndForwardedLeases(
            String path, String agent, String ephemeral, boolean passes) throws Exception {
        Map<String, Object> call =
                Map.of(
                        "getServletPath",
                        path,
                        "getHeader",
                        agent,
                        "getHeaders",
                        Collections.enumeration(List.of(agent)),
                        "getParameter",
                        ephemeral);
        StringWriter body = new StringWriter();
        AtomicBoolean passed = new AtomicBoolean();

        new OutOfServiceFilter(() -> Optional.of("left"), () -> true)
                .doFilter(
                        answering(HttpServletRequest.class, call),
                        answering(
                                HttpServletResponse.class,
                                Map.of("getWriter", new PrintWriter(body))),
                        (request, response) -> passed.set(true));

        assertThat(passed.get()).isEqualTo(passes);
        assertThat(body).hasToString(passes ? "" : "not now: left\n");
    }

    private static <T> T answering(Class<T> type, Map<String, Object> byMethod) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, args) -> byMethod.get(method.getName())));
    }
}
