package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which classes {@code scripts/test} compiles again. A class file stands in as the list of the types that its code uses. */
class StaleClassesTest {

    private static final Path LIBRARY = Path.of("scripts/lib/stale-classes.sh").toAbsolutePath();

    @TempDir
    private Path root;

    @BeforeEach
    void build() throws IOException {
        write("pom.xml", "");
        write(".mvn/jvm.config", "");
        write("src/main/protobuf/rpc.proto", "");
        write("src/test/java/p/package-info.java", "");
        add("Base", "class Base {}", "");
        add("Child", "class Child extends Base {}", "p/Base");
        add("Caller", "class Caller {}", "p/Child");
        add("Other", "class Other {}", "");
        run("java_sources >stamp");
    }

    @Test
    void noneIfNothingHasChanged() throws IOException {
        assertThat(kept()).containsExactly("Base", "Caller", "Child", "Other");
    }

    @Test
    void thoseThatUseAChangedClassThroughASubclass() throws IOException {
        touch("src/main/java/p/Base.java");

        assertThat(kept()).containsExactly("Other");
    }

    @Test
    void thoseOfARemovedFileAndItsUsers() throws IOException {
        Files.delete(root.resolve("src/main/java/p/Child.java"));

        assertThat(kept()).containsExactly("Base", "Other");
    }

    @Test
    void allIfTheBuildHasChanged() {
        touch("pom.xml");
        run("delete_stale_classes stamp");

        assertThat(root.resolve("target/classes")).doesNotExist();
    }

    private List<String> kept() throws IOException {
        run("delete_stale_classes stamp");
        try (Stream<Path> classes = Files.list(root.resolve("target/classes/p"))) {
            return classes.map(file -> file.getFileName().toString().replace(".class", ""))
                    .sorted()
                    .toList();
        }
    }

    private void add(String name, String source, String uses) throws IOException {
        write("src/main/java/p/%s.java".formatted(name), source);
        write("target/classes/p/%s.class".formatted(name), "p/" + name + " " + uses);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.setLastModifiedTime(Files.writeString(root.resolve(file), text), FileTime.from(Instant.EPOCH));
    }

    private void touch(String file) {
        run("touch -d tomorrow " + file);
    }

    private void run(String line) {
        Shell.run(root, List.of("bash", "-euo", "pipefail", "-c", "root=$PWD; . \"$0\"; " + line, LIBRARY.toString()));
    }
}
