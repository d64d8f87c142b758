package dev.quorate.testing;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedFieldValues;
import static org.junit.platform.commons.support.AnnotationSupport.findAnnotatedFields;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;

/**
 * Marks a static {@link LocalCluster} field. The cluster starts before the first test of the class and stops after the last.
 * Its state directory is the static {@link TempDir} field of the class, of which there must be exactly one.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(StartedCluster.Lifecycle.class)
public @interface StartedCluster {

    int members() default 3;

    /** Starts and stops the cluster. */
    final class Lifecycle implements BeforeAllCallback, AfterAllCallback {

        @Override
        public void beforeAll(ExtensionContext context) throws IllegalAccessException {
            Class<?> test = context.getRequiredTestClass();
            var directories = findAnnotatedFieldValues(test, TempDir.class, Path.class);
            var fields = findAnnotatedFields(test, StartedCluster.class);
            if (directories.size() != 1 || fields.size() != 1) {
                throw new IllegalStateException(test + " needs exactly one static @TempDir and one @StartedCluster");
            }
            Field field = fields.getFirst();
            LocalCluster cluster = LocalCluster.of(
                    directories.getFirst(),
                    field.getAnnotation(StartedCluster.class).members());
            field.setAccessible(true);
            field.set(null, cluster);
            cluster.up();
        }

        @Override
        public void afterAll(ExtensionContext context) {
            for (LocalCluster cluster : findAnnotatedFieldValues(
                    context.getRequiredTestClass(), StartedCluster.class, LocalCluster.class)) {
                cluster.close();
            }
        }
    }
}
