package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PortableFileTest {

    private static List<PortableFile> examples() throws IOException {
        List<PortableFile> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(Path.of("scripts/examples"))) {
            all.filter(file -> file.endsWith(ClusterFile.NAME))
                    .sorted()
                    .map(ClusterFile::read)
                    .forEach(file -> {
                        files.add(new PortableFile("# kept\n" + file.text()));
                        files.add(new PortableFile(SpecWriter.write(file.spec(), "kept")));
                    });
        }
        return files;
    }

    @ParameterizedTest(name = "example {index}")
    @MethodSource("examples")
    void aFileMeansTheSameAfterItsWayOverTheHosts(PortableFile file) {
        PortableFile sent = file.withoutLocal("other");

        assertThat(sent.isSafeFor(file.document().spec())).as(sent.text()).isTrue();
        assertThat(sent.withLocalOf(file).document().spec())
                .isEqualTo(file.document().spec());
        assertThat(sent.text()).doesNotContain("# kept");
    }

    @ParameterizedTest(name = "example {index}")
    @MethodSource("examples")
    void anyExampleCanBeEditedIntoAnyOther(PortableFile file) throws IOException {
        for (PortableFile other : examples()) {
            PortableFile edited = file.with(other.shared());

            assertThat(edited.shared()).isEqualTo(other.shared());
            assertThat(edited.text()).startsWith("# kept\n");
        }
    }

    @Test
    void aMemberLosesItsSshHostWithItsAddress() {
        var own = new PortableFile("""
                name: a
                members:
                  - {name: m1, address: 10.0.0.1, host: first}
                  - {name: m2, address: 10.0.0.2, host: retired}
                """);
        var moved = new PortableFile(own.withoutLocal("a").text().replace("10.0.0.2", "10.0.0.9"));

        assertThat(List.of(own.with(moved.shared()), moved.withLocalOf(own)))
                .allSatisfy(file -> assertThat(file.document().spec().members())
                        .extracting(NodeSpec::sshHost)
                        .containsExactly("first", "10.0.0.9"));
    }

    @Test
    void aMemberThatWasFoundByItsDnsNameKeepsItsSshHost() {
        var found = new PortableFile("name: a\nmembers: [{name: m1, address: m1.example.com, host: first}]\n");
        var recorded = new PortableFile("name: a\nmembers: [{name: m1, address: 10.0.0.1, names: [m1.example.com]}]\n");

        assertThat(recorded.withLocalOf(found).text()).contains("host: first");
    }

    @Test
    void aFileWithAliasesAndWindowsLineBreaksKeepsItsMeaning() {
        var file = new PortableFile(
                "name: a\r\nmembers:\r\n- &first {name: m1, address: 10.0.0.1, zone: z, ssh: {user: ops}}\r\n- {<<: *first, name: m2, address: 10.0.0.2}\r\n");

        PortableFile sent = file.withoutLocal("b");

        assertThat(sent.text()).doesNotContain("ops");
        assertThat(sent.document().spec().token()).isEqualTo("a");
        assertThat(sent.withLocalOf(file).document().spec())
                .isEqualTo(file.document().spec());
    }

    @Test
    void aPeerAuthorityThatHasOnlyLocalSettingsIsStillShared() {
        var file = new PortableFile("""
                name: a
                members:
                  - {name: m1, address: 10.0.0.1}
                certificates:
                  peer-authority:
                    import: /private/ca
                """);

        PortableFile sent = file.withoutLocal("a");

        assertThat(sent.text()).doesNotContain("private");
        assertThat(sent.shared()).isEqualTo(file.shared());
        assertThat(sent.document().spec().certificates().peerAuthority()).isPresent();
        assertThat(sent.withLocalOf(file).document().spec())
                .isEqualTo(file.document().spec());
    }
}
