package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Advisories;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExampleTest {

    @ParameterizedTest
    @EnumSource
    void hasADirectoryUnderItsNameAndItsNumber(Example example) {
        assertThat(Path.of("scripts/tutorials", example.word(), "cluster.yaml")).hasContent(example.text());
        assertThat(Path.of("scripts/examples", example.label(), "cluster.yaml")).hasContent(example.text());
        assertThat(Path.of("scripts/examples", example.label()).toFile().list())
                .containsOnly("cluster.yaml", "tutorial.quorate");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EXAMPLE_000")
    void installsTheRecommendedReleaseUnlessItUsesAPackage(Example example) {
        assertThat(example.spec().etcd().version()).isEqualTo(Advisories.known().recommended());
    }
}
