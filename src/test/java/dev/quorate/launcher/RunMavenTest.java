package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.ImitatedMachine;
import dev.quorate.testing.ImitatedMachine.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which Maven the scripts run, and which proxy it gets. A fake prints the settings that it was given. */
class RunMavenTest {

    private static final Path LIBRARY = Path.of("scripts/lib").toAbsolutePath();
    private static final String MIRRORS = "<mirrors><mirror><id>company</id></mirror></mirrors>";

    @TempDir
    private Path home;

    private ImitatedMachine machine;

    @BeforeEach
    void prepare() throws IOException {
        machine = ImitatedMachine.with(home, "bash cat cut dirname ls mkdir mktemp rm sed sha512sum");
        machine.write("maven/conf/settings.xml", "<settings xmlns='urn:maven'>" + MIRRORS + "</settings>");
        machine.script("bin/mvn", """
                if [ "$2" = --version ]; then echo "Maven home: $HOME/maven"; exit; fi
                printf '%s\\n' "$@" "$MAVEN_OPTS" >arguments
                if [ "$1" = --global-settings ]; then ls -l "$2"; cat "$2"; fi
                exit 7
                """);
    }

    @Test
    void passesTheProxyInAPrivateFileThatItDeletes() throws Exception {
        Result result = run(
                Map.of("https_proxy", "http://ann:s3cr3t%40+&@127.0.0.1:3128/", "NO_PROXY", ".a.test, 10.0.0.0/8,b"));

        assertThat(result.status()).as(result.error()).isEqualTo(7);
        assertThat(result.output())
                .startsWith("-rw-------")
                .contains(MIRRORS, "<host>127.0.0.1</host><port>3128</port>", ">a.test|*.a.test|b|*.b<")
                .contains("<username>ann</username><password>s3cr3t@+&amp;</password>");
        assertThat(home.resolve("arguments")).content().contains("package").doesNotContain("s3cr3t");
        assertThat(Path.of(Files.readAllLines(home.resolve("arguments")).get(1)))
                .doesNotExist();
        assertThat(home.resolve(".m2")).doesNotExist();
    }

    @Test
    void prefersTheProxyOfTheUsersSettings() throws Exception {
        String own = "<settings xmlns='urn:maven'><proxies><proxy><host>127.0.0.2</host></proxy></proxies></settings>";
        Path settings = machine.write(".m2/settings.xml", own);

        assertThat(run(Map.of("HTTPS_PROXY", "127.0.0.1:3128")).output())
                .contains(MIRRORS)
                .doesNotContain("<proxy");
        assertThat(settings).hasContent(own);
    }

    @ParameterizedTest
    @CsvSource({"3.6.3, true", "3.9.16, true", "3.10.0, false"})
    void replacesAMavenThatIsTooOld(String version, boolean replaced) throws Exception {
        machine.script("bin/mvn", "echo Apache Maven " + version);
        machine.script("scripts/lib/fetch-maven", "echo /fetched");

        Result result = machine.run(
                Map.of("root", "."), "/bin/sh", "-c", ". \"$0\"; need_maven jdk; echo \"$PATH\"", LIBRARY + "/java.sh");

        assertThat(result.output()).startsWith(replaced ? "/fetched:" : home.toString());
    }

    @Test
    void refusesADownloadWithAnotherChecksum() throws Exception {
        machine.script("bin/curl", "until [ \"$1\" = -o ]; do shift; done; echo other >\"$2\"");

        Result result = machine.run(Map.of(), LIBRARY + "/fetch-maven");

        assertThat(result.status()).isNotZero();
        assertThat(result.error()).contains("-bin.tar.gz does not have the expected checksum");
        assertThat(home.resolve(".cache/quorate/maven")).isEmptyDirectory();
    }

    private Result run(Map<String, String> variables) throws Exception {
        return machine.run(variables, LIBRARY + "/run-maven", System.getProperty("java.home"), "package");
    }
}
