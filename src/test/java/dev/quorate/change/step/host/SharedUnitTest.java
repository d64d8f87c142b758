package dev.quorate.change.step.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.files.BundledFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.Example;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The form {@code variables}, on new hosts and on those that an earlier release set up. */
class SharedUnitTest {

    private final FakeHost host = new FakeHost("etcd1");

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.", "fd00::"})
    void allHostsGetTheSameUnitAndTheirOwnSettings(String network) {
        ClusterSpec spec = parse("""
                name: demo
                members: [{name: one, address: "%1$s1"}, {name: two, address: "%1$s2"}]
                configuration: {form: variables, data-directory: "/srv/{member}", ports: {metrics: 2381}}
                certificates: {server: {node-file: "{member}.crt"}}
                """.formatted(network));
        String unit = first(spec, false).unit().rendered().content();
        var second = new NodeLayout(spec, spec.members().getLast(), host, State.NEW, false);

        assertThat(second.unit().rendered().content()).isEqualTo(unit);
        for (String line :
                second.configurationFile().orElseThrow().content().lines().toList()) {
            String[] variable = line.split("=", 2);
            unit = unit.replace("${" + variable[0] + "}", variable[1]);
        }
        assertThat(unit)
                .contains(second.node().configuration().command(second.node().program()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFilesOfAnEarlierReleaseAreKept(boolean knownToThisHome) throws Exception {
        NodeLayout layout = first(Example.EXAMPLE_001.spec(), knownToThisHome);

        assertThat(statesOfEarlierFiles(layout)).containsOnly(StepState.done());
    }

    @ParameterizedTest
    @ValueSource(strings = {"data-directory: /var/lib/etcd", "client: 2379"})
    void aChangeToOneOfThemReplacesBoth(String setting) throws Exception {
        NodeLayout layout = first(parse(Example.EXAMPLE_001.text().replace(setting, setting + "0")), true);

        assertThat(statesOfEarlierFiles(layout)).hasOnlyElementsOfType(StepState.Needed.class);
    }

    @Test
    void theUnitOfAnAdoptedMemberNeedsNoFurtherVariables() {
        NodeLayout layout = first(Example.EXAMPLE_001.spec(), false).withAdopted(true);

        assertThat(layout.unit().rendered().content()).isEqualTo(earlier("service"));
    }

    private List<StepState> statesOfEarlierFiles(NodeLayout layout) throws InterruptedException {
        RenderedFile variables = layout.configurationFile().orElseThrow();
        RenderedFile unit = layout.unit().rendered();
        host.withFile(variables.path(), earlier("conf"), variables.access());
        host.withFile(unit.path(), WantedFile.asJoined(earlier("service")), unit.access());
        host.withFile(layout.node().data(), "", FileAccess.PRIVATE);
        List<StepState> states = new ArrayList<>();
        for (RenderedFile file : List.of(variables, unit)) {
            var wanted = new WantedFile(host, file, layout.joined(), new OwnContent(layout, Optional.of(file)));
            states.add(wanted.judge(wanted.find()));
        }
        return states;
    }

    private static String earlier(String suffix) {
        return BundledFile.text(SharedUnitTest.class, "SharedUnitTest/earlier." + suffix);
    }

    private NodeLayout first(ClusterSpec spec, boolean joined) {
        return new NodeLayout(spec, spec.members().getFirst(), host, State.NEW, joined);
    }

    private static ClusterSpec parse(String text) {
        return ClusterDocument.parse(Path.of("cluster.yaml"), text).spec();
    }
}
