package dev.quorate.adapter.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvisoriesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3.5.1  | NEVER_RUN",
                "3.5.5  | NEVER_RUN",
                "3.5.30 | CRITICAL",
                "3.6.4  | CRITICAL",
                "3.6.16 | CRITICAL",
                "3.7.0  | HIGH",
            })
    void theWorstComesFirst(String version, Advisory.Severity worst) {
        List<Advisory> found = concerning(version);

        assertThat(found.getFirst().severity()).isEqualTo(worst);
        assertThat(found).extracting(Advisory::severity).isSorted();
    }

    @Test
    void recommendsAReleaseWithoutASeriousBug() {
        assertThat(concerning(Advisories.known().recommended().toString()))
                .noneMatch(bug -> bug.severity().warns());
    }

    @Test
    void endsWhereItIsFixed() {
        assertThat(texts("3.5.22")).contains("corrupts the database");
        assertThat(texts("3.5.23")).doesNotContain("corrupts the database");
        assertThat(texts("3.6.16")).contains("etcd#18667").doesNotContain("can race with a restore");
    }

    /** By the table of known faults that was gathered from etcd's change logs and issues. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd#13766                   | 3.5.0 3.5.2               | 3.5.3
        PR 13946                     | 3.5.3                     | 3.5.2 3.5.4
        etcd#14370                   | 3.4.20 3.5.0 3.5.4        | 3.4.21 3.5.5
        kubernetes PR 114064         | 3.4.20 3.4.21 3.5.5       | 3.4.19 3.4.22 3.5.4 3.5.6
        PR 14730                     | 3.5.0 3.5.5               | 3.5.6
        PR 17230                     | 3.5.11                    | 3.5.12
        PR 17425                     | 3.5.12                    | 3.5.13
        PR 17865                     | 3.5.13                    | 3.5.14
        PR 18474                     | 3.5.15                    | 3.5.16
        PR 18799                     | 3.5.16                    | 3.5.17
        PR 19405                     | 3.5.16 3.5.18             | 3.5.15 3.5.19
        etcd#19557                   | 3.5.1 3.5.19              | 3.5.0 3.5.20
        etcd#20793                   | 3.5.20 3.5.23             | 3.5.24
        etcd#20967                   | 3.5.25                    | 3.5.26
        etcd#21849                   | 3.5.31                    | 3.5.32
        PR 20286                     | 3.5.21 3.6.0 3.6.1        | 3.5.22 3.6.2
        PR 20055                     | 3.5.21 3.6.0              | 3.5.22 3.6.1
        PR 20370                     | 3.6.0 3.6.2               | 3.5.30 3.6.3
        PR 20387                     | 3.6.0 3.6.3               | 3.5.30 3.6.4
        PR 20650                     | 3.5.22 3.6.0 3.6.4        | 3.5.23 3.6.5
        PR 20896                     | 3.5.24 3.6.5              | 3.5.25 3.6.6
        PR 20874                     | 3.5.27 3.6.5              | 3.5.28 3.6.6
        PR 21378                     | 3.5.27 3.6.8              | 3.5.28 3.6.9
        etcd#21516                   | 3.5.28 3.6.9              | 3.5.27 3.5.29 3.6.8 3.6.10
        etcd#21640                   | 3.5.29 3.6.10             | 3.5.30 3.6.11
        etcd#21694                   | 3.5.30 3.6.11             | 3.5.31 3.6.12
        GHSA-3wh4-j44w-pg92          | 3.5.31 3.6.12             | 3.5.32 3.6.13 3.7.0
        GHSA-xg4h-6gfc-h4m8          | 3.5.32 3.6.13 3.7.0       | 3.5.33 3.6.14 3.7.1
        PR 22401                     | 3.6.14 3.7.1              | 3.6.15 3.7.2
        PR 22201                     | 3.7.0 3.7.1               | 3.6.16 3.7.2
        PR 22637                     | 3.6.15                    | 3.6.16
        PR 22688                     | 3.5.22 3.5.35             | 3.5.21 3.5.36
        PR 22685                     | 3.7.0 3.7.3               | 3.7.4
        backend.go                   | 3.5.36 3.6.17 3.7.4       | 3.5.37 3.6.18 3.7.5
        mkGteRange                   | 3.5.36 3.6.17 3.7.4       | 3.5.37 3.6.18 3.7.5
        PR 22472                     | 3.5.34                    | 3.5.35
        PR 22640                     | 3.5.34 3.7.2              | 3.5.35 3.7.3
        PR 22686                     | 3.6.0 3.6.16              | 3.6.17 3.7.3
        etcd#18667                   | 3.4.45 3.5.33 3.6.16      | 3.7.0
        PR 20659                     | 3.4.21 3.4.37             | 3.4.38
        PR 17465                     | 3.4.30                    | 3.4.31
        PR 17610                     | 3.4.30                    | 3.4.31
        PR 17864                     | 3.4.31                    | 3.4.32
        PR 18475                     | 3.4.33                    | 3.4.34
        PR 19251                     | 3.4.35                    | 3.4.36
        PR 20291                     | 3.4.37                    | 3.4.38
        PR 21385                     | 3.4.41                    | 3.4.42
        CVE-2026-33413               | 3.4.41 3.5.27             | 3.4.42 3.5.28
        PR 21533                     | 3.4.42                    | 3.4.41 3.4.43
        PR 21683                     | 3.4.43                    | 3.4.44
        """)
    void knowsWhichReleasesHaveAFault(String source, String affected, String sound) {
        assertThat(affected.split(" "))
                .allSatisfy(version -> assertThat(texts(version)).contains(source));
        assertThat(sound.split(" "))
                .allSatisfy(version -> assertThat(texts(version)).doesNotContain(source));
    }

    @Test
    void theLatestReleaseOfAMinorVersionHasEveryFixOfThatVersion() {
        assertThat(Advisories.known().latest())
                .hasSizeGreaterThan(1)
                .allSatisfy(release -> assertThat(concerning(release.toString()))
                        .allMatch(bug -> bug.concerns(new EtcdVersion(release.major(), release.minor(), 999))));
    }

    @Test
    void concernsAnyOfTheVersionsInUse() {
        assertThat(Advisories.known().concerning(List.of(version("3.7.3"), version("3.7.1"))))
                .extracting(Advisory::fixed)
                .contains("3.7.2");
    }

    private static List<Advisory> concerning(String version) {
        return Advisories.known().concerning(List.of(version(version)));
    }

    private static String texts(String version) {
        return String.join(
                "\n", concerning(version).stream().map(Advisory::text).toList());
    }

    private static EtcdVersion version(String text) {
        return Stream.of(text)
                .flatMap(word -> EtcdVersion.parse(word).stream())
                .findFirst()
                .orElseThrow();
    }
}
