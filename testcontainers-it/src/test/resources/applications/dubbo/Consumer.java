package example.consumer;

import example.NameService;

import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Calls a provider five times a second, and prints each outcome. */
public class Consumer {

    public static void main(String[] args) {
        ReferenceConfig<NameService> reference = new ReferenceConfig<>();
        reference.setInterface(NameService.class);
        DubboBootstrap.getInstance().application("dubbo-consumer").reference(reference).start();
        NameService provider = reference.get();
        Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> call(provider), 0, 200, TimeUnit.MILLISECONDS);
    }

    private static void call(NameService provider) {
        try {
            System.out.println("CALL OK " + provider.name());
        } catch (RuntimeException e) {
            System.out.println("CALL FAILED " + e);
        }
    }
}
