package dev.catamaran.server.boot;

import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.startup.StartChecks;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.HttpEncodingAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.FilterType;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** The Spring application around one member, with only the parts of Boot that it uses. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({
    TomcatServletWebServerAutoConfiguration.class,
    DispatcherServletAutoConfiguration.class,
    WebMvcAutoConfiguration.class,
    HttpEncodingAutoConfiguration.class,
    HttpMessageConvertersAutoConfiguration.class,
    JacksonAutoConfiguration.class
})
@Import({
    MemberBeans.class,
    StackBeans.class,
    HealthBeans.class,
    TransitionBeans.class,
    AuditBeans.class,
    ProofBeans.class,
    MeterBeans.class,
    LeaseBeans.class,
    NamingBeans.class,
    RelayBeans.class,
    WebBeans.class
})
@ComponentScan(
        basePackages = "dev.catamaran.server.web",
        useDefaultFilters = false,
        includeFilters =
                @ComponentScan.Filter(
                        type = FilterType.ANNOTATION,
                        classes = {RestController.class, RestControllerAdvice.class}))
class MemberApplication {

    private static final Logger LOG = LoggerFactory.getLogger(MemberApplication.class);

    /**
     * Starts a member.
     *
     * @param settings what it was told
     * @param ready what the checks found
     * @param startedNanos when the process began its work
     * @param ending told how it ends
     * @return what runs, to be closed; empty after a failure, which has been reported
     */
    static Optional<ConfigurableApplicationContext> run(
            ServerSettings settings,
            StartChecks.Outcome.Ready ready,
            long startedNanos,
            Ending ending) {
        try {
            return Optional.of(start(settings, ready, startedNanos, ending));
        } catch (RuntimeException reported) {
            // the framework has told it, by a failure analyzer or in full
            return Optional.empty();
        }
    }

    /** Starts a member; throws what went wrong after it was reported. */
    static ConfigurableApplicationContext start(
            ServerSettings settings,
            StartChecks.Outcome.Ready ready,
            long startedNanos,
            Ending ending) {
        SpringApplication application = new SpringApplication(MemberApplication.class);
        application.setBannerMode(Banner.Mode.OFF);
        application.setLogStartupInfo(false);
        application.setAddCommandLineProperties(false);
        application.setEnvironment(MemberEnvironment.ofThisProcess());
        application.setDefaultProperties(properties(settings));
        application.addInitializers(
                context -> {
                    ready.notes().forEach(LOG::info);
                    if (!settings.ignoredKeys().isEmpty()) {
                        LOG.info("nacos-settings-ignored keys={}", settings.ignoredKeys());
                    }
                    GenericApplicationContext beans = (GenericApplicationContext) context;
                    beans.registerBean(ServerSettings.class, () -> settings);
                    beans.registerBean(StartChecks.Outcome.Ready.class, () -> ready);
                    beans.registerBean(StartTime.class, () -> new StartTime(startedNanos));
                    beans.registerBean(Ending.class, () -> ending);
                });
        application.addListeners(
                (ApplicationListener<ContextClosedEvent>) event -> ending.closed());
        return application.run();
    }

    /**
     * When this process began its work.
     *
     * @param nanos on the clock of {@link System#nanoTime()}
     */
    record StartTime(long nanos) {}

    private static Map<String, Object> properties(ServerSettings settings) {
        Map<String, Object> properties = new HashMap<>();
        // a member started in a Nacos folder must not take its application.properties for Spring's
        properties.put("spring.config.location", "optional:classpath:/no-application.properties");
        properties.put("server.address", settings.clientBindHost());
        properties.put("server.port", settings.port());
        properties.put("server.shutdown", "graceful");
        properties.put("spring.lifecycle.timeout-per-shutdown-phase", "3s");
        properties.put("server.tomcat.max-http-form-post-size", "4MB");
        properties.put("server.tomcat.threads.max", "64");
        properties.put("server.tomcat.threads.min-spare", "4");
        properties.put("server.tomcat.accept-count", "1024");
        // the default closes a connection after 100 calls, which members make in a second
        properties.put("server.tomcat.max-keep-alive-requests", "10000");
        // nobody listens, and the listener for the end would be tried with each of them
        properties.put("spring.mvc.publish-request-handled-events", "false");
        properties.put("spring.mvc.async.request-timeout", "15s");
        // InstanceServlet calls the dispatcher directly, which does not initialise it
        properties.put("spring.mvc.servlet.load-on-startup", "1");
        properties.put("spring.mvc.formcontent.filter.enabled", "false");
        properties.put("spring.web.resources.add-mappings", "false");
        properties.put("spring.jmx.enabled", "false");
        properties.put(
                "logging.file.name", settings.home().resolve("logs/catamaran.log").toString());
        properties.put(
                "logging.pattern.console", "%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n%wEx");
        properties.put(
                "logging.pattern.file",
                "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{0} %msg%n%wEx");
        properties.put("logging.logback.rollingpolicy.max-file-size", "50MB");
        properties.put("logging.logback.rollingpolicy.max-history", "5");
        properties.put("logging.level.org", "warn");
        // what JRaft warns of at every start and election is no news to an operator
        properties.put("logging.level.com.alipay", "error");
        // says every few seconds that a member is away, which is told once when it goes
        properties.put("logging.level.com.alipay.sofa.jraft.core.ReplicatorGroupImpl", "off");
        properties.put("logging.level.com.google.protobuf", "error");
        properties.put("logging.level.io.grpc", "warn");
        // a peer that is killed ends hundreds of streams at once; jraft says what it means
        properties.put(
                "logging.level.io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler", "off");
        // would print a stack trace for each message that is refused while it arrives
        properties.put("logging.level.io.grpc.netty.shaded.io.grpc.netty.NettyServerStream", "off");
        // tells again what its callers are told by the failed call
        properties.put("logging.level.org.apache.hc.client5.http.impl.async", "off");
        // tells each refusal of a database that is checked
        properties.put("logging.level.org.mariadb", "off");
        return properties;
    }
}
