package dev.quorate.testing;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Keeps a skipped test skipped. JUnit also calls the clean-up methods of a test that was skipped because a program is missing, and
 * they then find their fields unset. JUnit finds this extension by itself.
 */
public final class SkippedFixtures implements LifecycleMethodExecutionExceptionHandler {

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        rethrowUnlessSkipped(context, thrown);
    }

    @Override
    public void handleAfterAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        rethrowUnlessSkipped(context, thrown);
    }

    private static void rethrowUnlessSkipped(ExtensionContext context, Throwable thrown) throws Throwable {
        boolean skipped = context.getExecutionException().orElse(null) instanceof TestAbortedException;
        if (!skipped || !(thrown instanceof NullPointerException)) {
            throw thrown;
        }
    }
}
