package dev.catamaran.server.web.internal;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader's first beat must not bind a new member to Catamaran's rules beside Nacos 1.x. */
class UndecidedRulesFilterTest {
    @ParameterizedTest
    @CsvSource({
        "true, POST, Nacos-Server:catamaran, 503",
        "false, POST, Nacos-Server:catamaran, 200",
        "true, GET, Nacos-Server:catamaran, 200",
        "true, POST, Nacos-Server:1.3.2, 200"
    })
    void turnsAwayOnlyWhatCouldBindTheHome(
            boolean undecided, String method, String agent, int expected) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        HttpServletRequest request =
                fake(
                        HttpServletRequest.class,
                        (name, arguments) -> name.equals("getMethod") ? method : agent);
        HttpServletResponse response =
                fake(
                        HttpServletResponse.class,
                        (name, arguments) -> {
                            if (name.equals("setStatus")) {
                                statuses.add((Integer) arguments[0]);
                            }
                            return name.equals("getOutputStream") ? new Discarding() : null;
                        });

        new UndecidedRulesFilter(() -> undecided)
                .doFilter(request, response, (in, out) -> statuses.add(200));

        assertThat(statuses).containsExactly(expected);
    }

    private static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, called, arguments) -> answers.apply(called.getName(), arguments)));
    }

    private static final class Discarding extends ServletOutputStream {
        @Override
        public void write(int value) {}

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void setWriteListener(WriteListener listener) {}
    }
}
