package example.provider;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Answers with its name. */
@SpringBootApplication
@RestController
public class Provider {

    @Value("${provider.name}")
    private String name;

    @GetMapping("/name")
    public String name() {
        return name;
    }

    public static void main(String[] args) {
        SpringApplication.run(Provider.class, args);
    }
}
