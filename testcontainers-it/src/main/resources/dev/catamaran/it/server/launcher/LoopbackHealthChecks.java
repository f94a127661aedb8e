package dev.catamaran.it.launcher;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;
import org.springframework.util.MethodInvoker;

/**
 * Lets the server's health checks probe loopback addresses only. Captured homes hold instances at
 * made-up addresses, and whoever owns those must not be probed. {@code
 * -Dcatamaran.health.checks=true} lets it probe every address, and {@code false} switches the checks
 * off.
 */
@Component
public class LoopbackHealthChecks implements BeanPostProcessor {

    private static final String SETTING = System.getProperty("catamaran.health.checks", "loopback");

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (SETTING.equals("false") && name.equals("switchDomain")) {
            new DirectFieldAccessor(bean).setPropertyValue("healthCheckEnabled", false);
        }
        // 2.0 and 2.1 have two such beans: one for the data model of 1.x, one for that of 2.x
        if (!SETTING.equals("true") && name.startsWith("healthCheckDelegate")) {
            @SuppressWarnings("unchecked")
            Map<String, Object> processors =
                    (Map<String, Object>)
                            new DirectFieldAccessor(bean)
                                    .getPropertyValue("healthCheckProcessorMap");
            processors.replaceAll((type, processor) -> guarded(processor));
        }
        return bean;
    }

    private static Object guarded(Object processor) {
        InvocationHandler guard =
                (self, method, args) -> {
                    if (method.getName().equals("process") && !probesLoopbackOnly(args)) {
                        return null;
                    }
                    try {
                        return method.invoke(processor, args);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                };
        return Proxy.newProxyInstance(
                processor.getClass().getClassLoader(),
                ClassUtils.getAllInterfaces(processor),
                guard);
    }

    /** A check of 1.x takes a task for a whole cluster, one of 2.x a client's task and a service. */
    private static boolean probesLoopbackOnly(Object[] args) throws Exception {
        List<?> instances =
                args.length == 1
                        ? (List<?>) call(call(args[0], "getCluster"), "allIPs", false)
                        : Collections.singletonList(
                                call(call(args[0], "getClient"), "getInstancePublishInfo", args[1]));
        for (Object instance : instances) {
            if (instance == null || !call(instance, "getIp").toString().startsWith("127.")) {
                return false;
            }
        }
        return true;
    }

    private static Object call(Object target, String method, Object... args) throws Exception {
        MethodInvoker invoker = new MethodInvoker();
        invoker.setTargetObject(target);
        invoker.setTargetMethod(method);
        invoker.setArguments(args);
        invoker.prepare();
        return invoker.invoke();
    }
}
