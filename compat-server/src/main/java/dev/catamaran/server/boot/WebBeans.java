package dev.catamaran.server.boot;

import static java.util.Objects.requireNonNull;

import dev.catamaran.server.auth.Authenticator;
import dev.catamaran.server.limit.CallerLimits;
import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.OutOfService;
import dev.catamaran.server.member.identity.PeerRefusals;
import dev.catamaran.server.member.identity.SourceAddress;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.relay.HttpRelay;
import dev.catamaran.server.relay.RelaySettings;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.legacy.RulesKeeper;
import dev.catamaran.server.transition.HomeCluster;
import dev.catamaran.server.web.AccessFilter;
import dev.catamaran.server.web.ContextPathFilter;
import dev.catamaran.server.web.MemberFilter;
import dev.catamaran.server.web.OutOfServiceFilter;
import dev.catamaran.server.web.PlainErrorValve;
import dev.catamaran.server.web.TrafficFilter;
import dev.catamaran.server.web.cluster.StackTables;
import dev.catamaran.server.web.connector.WholeRequestProtocol;
import dev.catamaran.server.web.internal.UndecidedRulesFilter;
import dev.catamaran.server.web.naming.InstanceController;
import dev.catamaran.server.web.naming.InstanceServlet;
import dev.catamaran.server.web.naming.LongHold;
import dev.catamaran.server.write.WriteService;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;

/** The door for HTTP: who may enter, and with how much. */
@Configuration(proxyBeanMethods = false)
class WebBeans {

    @Bean
    FilterRegistrationBean<ContextPathFilter> contextPathFilter(ServerSettings settings) {
        String path = settings.relay().contextPath();
        FilterRegistrationBean<ContextPathFilter> bean =
                new FilterRegistrationBean<>(new ContextPathFilter(path));
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE);
        bean.setAsyncSupported(true);
        return bean;
    }

    /** The container matches these before {@link ContextPathFilter} has run. */
    static String[] underBothContextPaths(ServerSettings settings, List<String> paths) {
        return paths.stream()
                .flatMap(
                        path ->
                                Stream.of(
                                        path,
                                        settings.relay().contextPath()
                                                + path.substring(
                                                        RelaySettings.DEFAULT_CONTEXT_PATH
                                                                .length())))
                .distinct()
                .toArray(String[]::new);
    }

    @Bean
    FilterRegistrationBean<HttpRelay> relayFilter(HttpRelay relay) {
        FilterRegistrationBean<HttpRelay> bean = new FilterRegistrationBean<>(relay);
        bean.setDispatcherTypes(
                jakarta.servlet.DispatcherType.REQUEST, jakarta.servlet.DispatcherType.ASYNC);
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE + 3);
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    PeerRefusals peerRefusals(MemberList list) {
        return new PeerRefusals(() -> list.get().listed(), System::nanoTime);
    }

    @Bean
    FilterRegistrationBean<AccessFilter> accessFilter(
            ServerSettings settings,
            Authenticator authenticator,
            MemberList list,
            PeerRefusals refusals,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver errors) {
        FilterRegistrationBean<AccessFilter> bean =
                new FilterRegistrationBean<>(
                        new AccessFilter(
                                authenticator,
                                settings.identityHeaders(),
                                () -> list.get().listed(),
                                refusals,
                                errors));
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE + 4);
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    FilterRegistrationBean<MemberFilter> memberFilter(
            ServerSettings settings,
            MemberList list,
            HomeCluster cluster,
            MemberRoster roster,
            PeerRefusals refusals) {
        MemberFilter filter =
                new MemberFilter(
                        list.get(),
                        now -> settings.legacy(now).members(),
                        settings.requiredIdentityHeaders(),
                        cluster,
                        source ->
                                roster.members().stream()
                                        .anyMatch(
                                                member ->
                                                        member.mayBeNacos()
                                                                && SourceAddress.mayBe(
                                                                        member.address(), source)),
                        refusals);
        list.onChange(filter::admit);
        FilterRegistrationBean<MemberFilter> bean = new FilterRegistrationBean<>(filter);
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> wholeRequests() {
        return factory -> WholeRequestProtocol.install(factory, CallerLimits.OF_THIS_PROCESS);
    }

    /** 1.x clients send forms with PUT and DELETE too; the container reads only those of POST. */
    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> formsOfAllMethods() {
        return factory ->
                factory.addConnectorCustomizers(
                        connector -> connector.setParseBodyMethods("POST,PUT,DELETE,PATCH"));
    }

    /** The last valve added reports first, and Spring adds one that writes HTML. */
    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> plainErrors() {
        return factory ->
                factory.addContextCustomizers(
                        context ->
                                requireNonNull(context.getParent())
                                        .getPipeline()
                                        .addValve(new PlainErrorValve()));
    }

    @Bean
    FilterRegistrationBean<OutOfServiceFilter> outOfServiceFilter(
            OutOfService outOfService, NamingService naming) {
        FilterRegistrationBean<OutOfServiceFilter> bean =
                new FilterRegistrationBean<>(
                        new OutOfServiceFilter(outOfService, naming::isEphemeralByDefault));
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    FilterRegistrationBean<TrafficFilter> trafficFilter(
            ServerSettings settings, PersistentRegistry registry) {
        FilterRegistrationBean<TrafficFilter> bean =
                new FilterRegistrationBean<>(new TrafficFilter(registry::switches));
        bean.addUrlPatterns(underBothContextPaths(settings, List.of("/nacos/v1/ns/*")));
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    ServletRegistrationBean<InstanceServlet> instanceServlet(
            ServerSettings settings,
            InstanceController controller,
            DispatcherServlet dispatcher,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver errors) {
        return new ServletRegistrationBean<>(
                new InstanceServlet(controller, dispatcher, errors),
                underBothContextPaths(settings, InstanceServlet.PATHS));
    }

    @Bean
    FilterRegistrationBean<UndecidedRulesFilter> undecidedRulesFilter(
            ServerSettings settings, RulesKeeper rules) {
        FilterRegistrationBean<UndecidedRulesFilter> bean =
                new FilterRegistrationBean<>(new UndecidedRulesFilter(rules::isUndecided));
        bean.addUrlPatterns(underBothContextPaths(settings, List.of("/nacos/v1/ns/raft/*")));
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    LongHold longHold(WriteService writes, ServerSettings settings) {
        return new LongHold(writes, settings.longWriteHold());
    }

    @Bean
    StackTables stackTables(Stacks stacks) {
        return new StackTables(stacks.byId());
    }
}
