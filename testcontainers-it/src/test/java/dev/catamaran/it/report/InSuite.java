package dev.catamaran.it.report;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/** The suite that a test, or all tests of a class, belong to; that of the method counts. */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({PassedBefore.class, TimeLimit.class, PreferredMode.class})
public @interface InSuite {
    Suite value();

    /** Whether its servers run in containers where there is Docker; else they are processes. */
    boolean containers() default false;
}
