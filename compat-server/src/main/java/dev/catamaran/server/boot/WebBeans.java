package dev.catamaran.server.boot;

import dev.catamaran.server.member.MemberList;
import dev.catamaran.server.member.OutOfService;
import dev.catamaran.server.naming.NamingService;
import dev.catamaran.server.naming.PersistentRegistry;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.legacy.RulesKeeper;
import dev.catamaran.server.transition.HomeCluster;
import dev.catamaran.server.web.BodyLimitFilter;
import dev.catamaran.server.web.MemberFilter;
import dev.catamaran.server.web.OutOfServiceFilter;
import dev.catamaran.server.web.TrafficFilter;
import dev.catamaran.server.web.cluster.StackTables;
import dev.catamaran.server.web.internal.UndecidedRulesFilter;
import dev.catamaran.server.web.naming.InstanceController;
import dev.catamaran.server.web.naming.InstanceServlet;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;

/** The door for HTTP: who may enter, and with how much. */
@Configuration(proxyBeanMethods = false)
class WebBeans {

    @Bean
    FilterRegistrationBean<MemberFilter> memberFilter(
            ServerSettings settings, MemberList list, HomeCluster cluster) {
        MemberFilter filter =
                new MemberFilter(
                        list.get(),
                        now -> settings.legacy(now).members(),
                        settings.identityHeaders(),
                        cluster);
        list.onChange(filter::admit);
        FilterRegistrationBean<MemberFilter> bean = new FilterRegistrationBean<>(filter);
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE);
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    FilterRegistrationBean<BodyLimitFilter> bodyLimitFilter() {
        FilterRegistrationBean<BodyLimitFilter> bean =
                new FilterRegistrationBean<>(new BodyLimitFilter());
        bean.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
        bean.setAsyncSupported(true);
        return bean;
    }

    /** 1.x clients send forms with PUT and DELETE too; the container reads only those of POST. */
    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> formsOfAllMethods() {
        return factory ->
                factory.addConnectorCustomizers(
                        connector -> connector.setParseBodyMethods("POST,PUT,DELETE,PATCH"));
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
    FilterRegistrationBean<TrafficFilter> trafficFilter(PersistentRegistry registry) {
        FilterRegistrationBean<TrafficFilter> bean =
                new FilterRegistrationBean<>(new TrafficFilter(registry::switches));
        bean.addUrlPatterns("/nacos/v1/ns/*");
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    ServletRegistrationBean<InstanceServlet> instanceServlet(
            InstanceController controller,
            DispatcherServlet dispatcher,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver errors) {
        return new ServletRegistrationBean<>(
                new InstanceServlet(controller, dispatcher, errors),
                InstanceServlet.PATHS.toArray(String[]::new));
    }

    @Bean
    FilterRegistrationBean<UndecidedRulesFilter> undecidedRulesFilter(RulesKeeper rules) {
        FilterRegistrationBean<UndecidedRulesFilter> bean =
                new FilterRegistrationBean<>(new UndecidedRulesFilter(rules::isUndecided));
        bean.addUrlPatterns("/nacos/v1/ns/raft/*");
        bean.setAsyncSupported(true);
        return bean;
    }

    @Bean
    StackTables stackTables(Stacks stacks) {
        return new StackTables(stacks.byId());
    }
}
