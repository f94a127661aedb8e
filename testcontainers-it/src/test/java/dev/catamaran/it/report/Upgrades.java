package dev.catamaran.it.report;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Puts a test into cells of the matrix of upgrades, also when the test cannot run. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Upgrades {
    /** Each way with its versions, such as {@code rolling, 2.2.3 to 2.5}. */
    String[] value();

    UpgradePlatform on();
}
