package example.consumer;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestTemplate;

import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Calls a provider five times a second, and prints each outcome. */
@SpringBootApplication
public class Consumer {

    @Bean
    @LoadBalanced
    RestTemplate restTemplate() {
        return new RestTemplate();
    }

    @Bean
    ApplicationRunner caller(RestTemplate http) {
        return args ->
                Executors.newSingleThreadScheduledExecutor()
                        .scheduleWithFixedDelay(() -> call(http), 0, 200, TimeUnit.MILLISECONDS);
    }

    private static void call(RestTemplate http) {
        try {
            System.out.println("CALL OK " + http.getForObject("http://provider/name", String.class));
        } catch (RuntimeException e) {
            System.out.println("CALL FAILED " + e);
        }
    }

    public static void main(String[] args) {
        SpringApplication.run(Consumer.class, args);
    }
}
