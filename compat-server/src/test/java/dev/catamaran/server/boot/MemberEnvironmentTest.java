package dev.catamaran.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberEnvironmentTest {
    @Test
    void hidesFromSpringWhatCouldMoveOrCloseThePort() {
        MemberEnvironment environment =
                new MemberEnvironment(
                        Map.of(
                                "server.port",
                                "9000",
                                "spring.config.location",
                                "x",
                                "logging.level.io.grpc",
                                "debug"),
                        Map.of(
                                "SERVER_ADDRESS",
                                "0.0.0.0",
                                "SPRING_APPLICATION_JSON",
                                "{}",
                                "SPRING_MVC_SERVLET_PATH",
                                "/x",
                                "SERVER_TOMCAT_THREADS_MAX",
                                "8"));

        assertThat(
                        List.of(
                                "server.port",
                                "spring.config.location",
                                "server.address",
                                "spring.application.json",
                                "spring.mvc.servlet.path"))
                .noneMatch(environment::containsProperty);
        assertThat(environment.getProperty("logging.level.io.grpc")).isEqualTo("debug");
        assertThat(environment.getProperty("server.tomcat.threads.max")).isEqualTo("8");
    }
}
