package dev.catamaran.it.report;

import dev.catamaran.it.server.ServerMode;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the servers of a test as {@link InSuite#containers} says, unless a mode was given. */
final class PreferredMode implements BeforeAllCallback, BeforeEachCallback {

    @Override
    public void beforeAll(ExtensionContext context) {
        beforeEach(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        boolean containers =
                AnnotationSupport.findAnnotation(context.getElement(), InSuite.class)
                        .or(
                                () ->
                                        AnnotationSupport.findAnnotation(
                                                context.getTestClass(), InSuite.class))
                        .filter(InSuite::containers)
                        .isPresent();
        System.setProperty(ServerMode.PREFERRED, containers ? "auto" : "process");
    }
}
