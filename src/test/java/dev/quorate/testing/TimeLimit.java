package dev.quorate.testing;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Extends JUnit's time limits to what JUnit does not limit: dynamic tests, and the field initializers of a test class. JUnit finds
 * this extension by itself, and {@code junit-platform.properties} has the default limit.
 */
public final class TimeLimit implements InvocationInterceptor {

    /** Its value is a number of seconds, without a unit. */
    static final String DEFAULT = "junit.jupiter.execution.timeout.default";

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) {
        assertTimeoutPreemptively(limit(context), invocation::proceed);
    }

    @Override
    public <T> T interceptTestClassConstructor(
            Invocation<T> invocation,
            ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context) {
        return assertTimeoutPreemptively(limit(context), invocation::proceed);
    }

    /** The nearest {@link Timeout} of the enclosing method or class, or else the default. */
    private static Duration limit(ExtensionContext context) {
        Optional<Timeout> own = AnnotationSupport.findAnnotation(context.getElement(), Timeout.class);
        if (own.isPresent()) {
            return Duration.of(own.get().value(), own.get().unit().toChronoUnit());
        }
        return context.getParent()
                .map(TimeLimit::limit)
                .orElseGet(() -> Duration.ofSeconds(context.getConfigurationParameter(DEFAULT, Long::parseLong)
                        .orElseThrow()));
    }
}
