package example;

/** What the provider offers. */
public interface NameService {

    String name();
}
