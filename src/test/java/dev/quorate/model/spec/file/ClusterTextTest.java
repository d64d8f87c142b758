package dev.quorate.model.spec.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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
                        .replace("# rack 1\n", "# rack 1\n    options:\n      data-dir: /new\n"));
    }

    @Test
    void anOptionIsAddedOrReplacedInTheStyleOfTheFile() {
        String block = "members:\n  - name: a\n    options:\n      urls:\n        - x\n        - y\n    zone: z\n";

        assertThat(new ClusterText(block)
                        .withOption("a", "urls", "new")
                        .withOption("a", "other", "1")
                        .text())
                .isEqualTo("members:\n  - name: a\n    options:\n      urls: new\n      other: 1\n    zone: z\n");
        assertThat(new ClusterText("members:\n  - {name: a}\n")
                        .withOption("a", "other", "1")
                        .text())
                .isEqualTo("members:\n  - {name: a, options: {other: 1}}\n");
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
                .isEqualTo(TEXT.replace("# pinned\n", "# pinned\n  source: present\n"));
        assertThat(new ClusterText(TEXT).with("service", "user", "root").text())
                .isEqualTo(TEXT.replace("service:\n", "service:\n  user: root\n"));
        assertThat(new ClusterText(TEXT).with("ssh", "user", "ann b").text())
                .isEqualTo(TEXT.replace("service:\n", "service:\nssh:\n  user: \"ann b\"\n"));
    }

    @Test
    void aSettingIsAddedWithinTheBracesOfItsSection() {
        ClusterText text = new ClusterText("name: x\netcd: {version: 3.5.30}  # pinned\nssh: {}\n");

        ClusterText changed = text.with("etcd", "source", "/srv/a, b").with("ssh", "user", "ann");

        assertThat(changed.text())
                .isEqualTo("name: x\netcd: {version: 3.5.30, source: \"/srv/a, b\"}  # pinned\nssh: {user: ann}\n");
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
    void anEditChangesOnlyItsSettingWhateverTheStyleOfTheFile() {
        var random = new Random(111);
        for (int round = 0; round < 300; round++) {
            String text = generated(random);
            List<NodeSpec> members = new ArrayList<>(members(text));
            int index = random.nextInt(members.size());
            NodeSpec chosen = members.get(index);
            ClusterText file = new ClusterText(text);
            ClusterText edited = switch (round % 3) {
                case 0 -> {
                    members.add(NodeSpec.of("new", "10.0.0.9"));
                    yield file.withMember(members.getLast());
                }
                case 1 -> file.withoutMember(members.remove(index).name());
                default -> file.withOption(chosen.name(), "snapshot-count", "7000");
            };

            List<NodeSpec> after = new ArrayList<>(members(edited.text()));
            if (round % 3 == 2) {
                assertThat(FileSettings.of(text).differences(FileSettings.of(edited.text())))
                        .as(text)
                        .containsExactly(SettingPath.of("members", chosen.name(), "options", "snapshot-count"));
                after.set(index, chosen);
            }
            assertThat(after).as(text).isEqualTo(members);
            assertThat(edited.text()).as(text).contains("# top", "# bottom");
        }
    }

    private static List<NodeSpec> members(String text) {
        ClusterDocument document = ClusterDocument.parse(Path.of("cluster.yaml"), text);
        assertThat(document.faults()).as(text).isEmpty();
        return document.spec().members();
    }

    /** The first member has an anchor, to which the others may refer. */
    private static String generated(Random random) {
        List<String> anchors =
                List.of(" &tuning {snapshot-count: 5000}", " &tuning\n      snapshot-count: 5000  # ours");
        List<String> others = List.of(
                "  - {name: m%1$d, address: 10.0.0.%1$d}\n",
                "  # about m%1$d\n  - name: m%1$d\n    address: 10.0.0.%1$d  # rack\n    zone: z%1$d\n\n",
                "  - name: m%1$d\n    address: 10.0.0.%1$d\n    options: *tuning\n",
                "  - address: 10.0.0.%1$d\n    options: *tuning\n    name: m%1$d\n    host: h%1$d\n");
        var text = new StringBuilder("# top\nname: prod\nmembers:\n  - name: m1\n    address: 10.0.0.1\n    options:");
        text.append(anchors.get(random.nextInt(2))).append("\n    zone: first\n");
        for (int number = 2, last = 2 + random.nextInt(3); number <= last; number++) {
            text.append(others.get(random.nextInt(others.size())).formatted(number));
        }
        return text + "etcd: {version: 3.5.30}  # bottom\n";
    }

    @Test
    void membersOnOneLineStayThere() {
        ClusterText terse = new ClusterText("name: x\nmembers: [{name: a, address: 10.0.0.1}]\n");

        assertThat(terse.withMember(NodeSpec.of("b", "10.0.0.2"))
                        .withoutMember("a")
                        .text())
                .isEqualTo("name: x\nmembers: [{name: b, address: 10.0.0.2}]\n");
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
