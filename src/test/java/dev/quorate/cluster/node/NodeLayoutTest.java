package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.runtime.process.MemberProcesses;
import dev.quorate.cluster.node.HostNeeds.Neighbour;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.FakeHost;
import dev.quorate.testing.Golden;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class NodeLayoutTest {

    /** Everything a plan writes on the first host, in the five well-known ways. */
    @ParameterizedTest
    @EnumSource(Example.class)
    void whatAHostGetsIsAsTheClusterFileHasIt(Example example) {
        Golden.of(NodeLayoutTest.class).check("layout-" + example.word() + ".txt", describe(layout(example.spec())));
    }

    private static String describe(NodeLayout layout) {
        StringBuilder text = new StringBuilder();
        layout.directories().forEach(each -> text.append(each).append('\n'));
        layout.programs()
                .forEach(each -> text.append(each)
                        .append(" (")
                        .append(layout.programAccess())
                        .append(")\n"));
        layout.certificates(Path.of("/store"), Path.of("/store/ca.crt"))
                .forEach(each -> text.append("%s -> %s (%s)%n".formatted(each.source(), each.target(), each.access())));
        layout.configurationFile().ifPresent(file -> append(text, file));
        append(text, layout.unit().rendered());
        layout.profileFile().ifPresent(file -> append(text, file));
        return text.toString();
    }

    /** The same file, with members on this machine: all is below the directory that stands for the host, and nobody's else. */
    @ParameterizedTest
    @EnumSource(
            value = Form.class,
            names = {"YAML", "VARIABLES"})
    void aMemberThatIsAProcessHasItsFilesBelowItsOwnRoot(Form form) {
        String text = """
                name: lab
                members: [{name: one, address: 127.0.0.1}, {name: two, address: 127.0.0.2}]
                configuration: {form: %s, options: {wal-dir: /var/lib/wal}, listen: {peers: everywhere}}
                service: {manager: process}
                """.formatted(form.name().toLowerCase(Locale.ROOT));
        ClusterSpec spec = ClusterDocument.parse(Path.of("lab.yaml"), text).spec();
        NodeSpec member = spec.members().getLast();
        Host host = new MemberProcesses(Path.of("/lab"), Sleeper.real()).of(spec, member);

        String described = describe(new NodeLayout(spec, member, host, State.NEW, false));

        Golden.of(NodeLayoutTest.class).check("process-" + form.name().toLowerCase(Locale.ROOT) + ".txt", described);
    }

    private static void append(StringBuilder text, RenderedFile file) {
        text.append("--- %s (%s)%n%s".formatted(file.path(), file.access(), file.content()));
    }

    @ParameterizedTest
    @EnumSource(Example.class)
    void aMemberThatJoinsIsToldTheMembershipOfTheClusterInEveryForm(Example example) {
        NodeLayout layout =
                layout(example.spec()).joining("old=https://10.9.9.9:2380,own=https://10.9.9.8:2380", false);

        String said = layout.configurationFile().map(RenderedFile::content).orElse("")
                + layout.unit().rendered().content();
        assertThat(said)
                .containsOnlyOnce("old=https://10.9.9.9:2380,own=https://10.9.9.8:2380")
                .containsPattern("(?i)initial.cluster.state[:=] ?existing")
                .doesNotContainPattern("(?i)initial.cluster.state[:=] ?new");
    }

    @Test
    void everyOtherMemberMustBeReachedAndEveryNameThatIsUsedMustResolve() {
        HostNeeds needs = layout(Example.EXAMPLE_002.spec()).needs();

        assertThat(needs.neighbours().stream().map(Neighbour::names).flatMap(java.util.List::stream))
                .containsExactly("etcd1.vagrant", "etcd2.vagrant", "etcd3.vagrant");
        assertThat(needs.neighbours().stream()
                        .map(each -> each.member() + each.ports())
                        .collect(Collectors.joining(" ")))
                .isEqualTo("etcd1[] etcd2[2379, 2380] etcd3[2379, 2380]");
    }

    private static NodeLayout layout(ClusterSpec spec) {
        NodeSpec member = spec.members().getFirst();
        return new NodeLayout(spec, member, new FakeHost(member.name()), State.NEW, false);
    }
}
