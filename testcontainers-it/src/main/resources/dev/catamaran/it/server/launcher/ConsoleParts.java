package dev.catamaran.it.launcher;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * What the server's modules expect the console module to bring. All of it is found by name, because
 * not every version has it.
 */
@Configuration
public class ConsoleParts {

    private static final String[] CONTROLLERS = {
        "com.alibaba.nacos.core.controller",
        "com.alibaba.nacos.naming.controllers",
        "com.alibaba.nacos.config.server.controller"
    };

    /**
     * Tells the server which method answers which path. A server that was not told answers every
     * naming write with 501, "no such api".
     */
    @Bean
    public InitializingBean knownPaths(ApplicationContext context) {
        return () -> {
            Class<?> type = find("com.alibaba.nacos.core.code.ControllerMethodsCache");
            if (type != null) {
                Method add = type.getMethod("initClassMethod", String.class);
                for (String controllers : CONTROLLERS) {
                    add.invoke(context.getBean(type), controllers);
                }
            }
        };
    }

    /**
     * Up to 2.0 the filter for authorization wants a bean that only the console brings, and never
     * asks it while authorization is off.
     */
    @Bean
    public static BeanFactoryPostProcessor unaskedAuthorization() {
        return ConsoleParts::addUnaskedAuthorization;
    }

    private static void addUnaskedAuthorization(ConfigurableListableBeanFactory factory) {
        Class<?> type = find("com.alibaba.nacos.auth.AuthManager");
        if (type != null && type.isInterface()) {
            Object unasked =
                    Proxy.newProxyInstance(
                            type.getClassLoader(),
                            new Class<?>[] {type},
                            (self, method, args) -> answer(self, method, args));
            factory.registerSingleton("unaskedAuthManager", unasked);
        }
    }

    /**
     * Keeps a 2.0 that plays a 1.4 from ever being ready for the store of 2.x. Three of them would
     * go up among themselves, and down again at each report of their version.
     */
    @Bean
    public static BeanPostProcessor neverReady() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (name.equals("upgradeJudgement") && Boolean.getBoolean("catamaran.plays.14")) {
                    DirectFieldAccessor fields = new DirectFieldAccessor(bean);
                    Class<?> type = fields.getPropertyType("selfUpgradeChecker");
                    fields.setPropertyValue(
                            "selfUpgradeChecker",
                            Proxy.newProxyInstance(
                                    type.getClassLoader(),
                                    new Class<?>[] {type},
                                    (self, method, args) ->
                                            method.getName().equals("isReadyToUpgrade")
                                                    ? Boolean.FALSE
                                                    : answer(self, method, args)));
                }
                return bean;
            }
        };
    }

    private static Object answer(Object self, Method method, Object[] args) {
        switch (method.getName()) {
            case "hashCode":
                return System.identityHashCode(self);
            case "equals":
                return self == args[0];
            case "toString":
                return "unasked authorization";
            default:
                throw new IllegalStateException("authorization is off, yet was asked: " + method);
        }
    }

    private static Class<?> find(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }
}
