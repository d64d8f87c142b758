package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterTextTest {

    private static final String TEXT = """
            # ours 💥
            name: prod   # the one
            members:
              # the first
              - name: etcd1
                address: 10.0.0.1   # rack 1
              - name: etcd2
                address: 10.0.0.2
                names: [a.lan,
                        b.lan]
                # about etcd2

            # below the members
            etcd:
              version: 3.5.16   # pinned
            service:
              # all defaults
            """;

    @Test
    void aMemberComesBelowTheLastAndCommentsStay() {
        String changed = new ClusterText(TEXT)
                .withMember(NodeSpec.of("etcd3", "10.0.0.3"))
                .text();

        assertThat(changed)
                .isEqualTo(TEXT.replace(
                        "            b.lan]\n", "            b.lan]\n  - name: etcd3\n    address: 10.0.0.3\n"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "configuration:\n",
                "configuration:  # ours\n  # options: {}\n",
                "configuration: {}\n",
                "configuration: {options: {snapshot-count: 1}}\n",
                "configuration:\n  options:\n",
                "configuration:\n  options:\n    log-level: warn  # ours\n",
                "configuration:\n  options:\n    snapshot-count: 1  # ours",
                "configuration:\n  tls: {\n    clients: none\n  }\n"
            })
    void aSharedOptionIsSetHoweverItsSectionIsWritten(String section) {
        String changed = new ClusterText(TEXT + section)
                .withOption("snapshot-count", "7000")
                .text();

        assertThat(ClusterDocument.parse(Path.of("cluster.yaml"), changed)
                        .spec()
                        .configuration()
                        .options())
                .containsEntry(Setting.SNAPSHOT_COUNT, "7000");
        assertThat(changed.split("#", -1)).hasSameSizeAs((TEXT + section).split("#", -1));
    }

    @Test
    void aMemberGetsANameAndOptionsOfItsOwn() {
        String changed = new ClusterText(TEXT)
                .withOption("etcd1", "data-dir", "/old")
                .withOption("etcd1", "data-dir", "/new")
                .withName("etcd1", "first")
                .text();

        assertThat(changed)
                .isEqualTo(TEXT.replace("name: etcd1", "name: first")
                        .replace("# rack 1\n", "# rack 1\n    options: {data-dir: /new}\n"));
    }

    @Test
    void anOptionIsAddedOrReplacedInTheStyleOfTheFile() {
        String block = "members:\n  - name: a\n    options:\n      urls:\n        - x\n        - y\n    zone: z\n";

        assertThat(new ClusterText(block)
                        .withOption("a", "urls", "new")
                        .withOption("a", "other", "1")
                        .text())
                .isEqualTo(
                        "members:\n  - name: a\n    options:\n      other: 1\n      urls:\n        new\n    zone: z\n");
        assertThat(new ClusterText("members:\n  - {name: a}\n")
                        .withOption("a", "other", "1")
                        .text())
                .isEqualTo("members:\n  - {options: {other: 1}, name: a}\n");
    }

    @Test
    void aMemberGoesWithItsLinesAlone() {
        assertThat(new ClusterText(TEXT).withoutMember("etcd1").text())
                .isEqualTo(TEXT.replace("  - name: etcd1\n    address: 10.0.0.1   # rack 1\n", ""));
        assertThat(new ClusterText(TEXT).withoutMember("etcd2").text())
                .isEqualTo(TEXT.replace(
                        "  - name: etcd2\n    address: 10.0.0.2\n    names: [a.lan,\n            b.lan]\n", ""));
        assertThatThrownBy(() -> new ClusterText(TEXT).withoutMember("etcd9"))
                .hasMessage("the cluster file has no member named \"etcd9\"");
    }

    @Test
    void aValueIsReplacedWhereItStands() {
        assertThat(new ClusterText(TEXT).with("etcd", "version", "3.5.30").text())
                .isEqualTo(TEXT.replace("3.5.16   # pinned", "3.5.30   # pinned"));
    }

    @Test
    void aSettingAtItsDefaultGetsALineOfItsOwn() {
        assertThat(new ClusterText(TEXT).with("etcd", "source", "present").text())
                .isEqualTo(TEXT.replace("  version: 3.5.16", "  source: present\n  version: 3.5.16"));
        assertThat(new ClusterText(TEXT).with("service", "user", "root").text())
                .isEqualTo(TEXT.replace("service:\n", "service:\n  user: root\n"));
        assertThat(new ClusterText(TEXT).with("ssh", "user", "ann b").text())
                .isEqualTo(TEXT + "\nssh:\n  user: \"ann b\"\n");
    }

    @Test
    void aSettingIsAddedWithinTheBracesOfItsSection() {
        ClusterText text = new ClusterText("name: x\netcd: {version: 3.5.30}  # pinned\nssh: {}\n");

        ClusterText changed = text.with("etcd", "source", "/srv/a, b").with("ssh", "user", "ann");

        assertThat(changed.text())
                .isEqualTo("name: x\netcd: {source: \"/srv/a, b\", version: 3.5.30}  # pinned\nssh: {user: ann}\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        - {name: a, address: 10.0.0.1, host: h}             | - {name: a, address: 10.0.0.9}
        - {name: a, host: h, address: 10.0.0.1}             | - {name: a, address: 10.0.0.9}
        - {host: h, name: a, address: 10.0.0.1}             | - {name: a, address: 10.0.0.9}
        - host: h  # old;    name: a;    address: 10.0.0.1  | - name: a;    address: 10.0.0.9
        - name: a;    host: h  # old;    address: 10.0.0.1  | - name: a;    address: 10.0.0.9
        """)
    void aNewAddressRemovesOnlyTheHostOfTheMember(String member, String changed) {
        String text = "members:\n  %s\n  - {name: b, address: 10.0.0.2, host: i}\n";

        ClusterText old = new ClusterText(text.formatted(member.replace(';', '\n')));
        String expected = text.formatted(changed.replace(';', '\n'));

        assertThat(old.withAddress("a", "10.0.0.9").text()).isEqualTo(expected);
    }

    @Test
    void membersOnOneLineAreLeftToTheOperator() {
        ClusterText terse = new ClusterText("name: x\nmembers: [{name: a, address: 10.0.0.1}]\n");

        assertThatThrownBy(() -> terse.withMember(NodeSpec.of("b", "10.0.0.2")))
                .hasMessageContaining("does not list the members on separate lines");
        assertThatThrownBy(() -> terse.withoutMember("a"))
                .hasMessageContaining("does not list the members on separate lines");
    }

    @ParameterizedTest
    @EnumSource
    void everyExampleStaysWhatItIsButForTheMember(Example example) {
        NodeSpec more = NodeSpec.of("more", "10.9.9.9").withNames(List.of("more.lan"));
        ClusterText grown = new ClusterText(example.text()).withMember(more);

        assertThat(ClusterDocument.parse(Path.of("x"), grown.text()).spec().members())
                .contains(more);
        assertThat(grown.withoutMember("more").text()).isEqualTo(example.text());
    }
}
