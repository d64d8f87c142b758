package dev.quorate.change.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.testing.FakeHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UpdateClusterFileTest {

    private static final Path FILE = Path.of("/srv/quorate/prod.yaml");
    private static final String TEXT = """
            name: prod
            token: kX2vTq8LmZ4wRb7NcY1s
            members:
              # the oldest machine
              - {name: etcd1, address: 10.0.0.1}
            """;

    private final KnownCluster cluster = known(ClusterDocument.parse(FILE, TEXT));
    private final FakeHost here = new FakeHost("this machine").withFile(FILE, TEXT, FileAccess.PRIVATE);

    @Test
    void showsAndWritesWhatHasBecomeOfTheClusterAndKeepsTheFileAsItWas() throws Exception {
        KnownCluster grown = cluster.with(text -> text.withMember(NodeSpec.of("etcd2", "10.0.0.2")));
        UpdateClusterFile update =
                new UpdateClusterFile(here, FILE, grown.document().text());

        assertThat(grown.spec().members()).extracting(NodeSpec::name).containsExactly("etcd1", "etcd2");
        assertThat(update.inspect())
                .isInstanceOfSatisfying(
                        StepState.Needed.class,
                        needed -> assertThat(needed.changes())
                                .isNotEmpty()
                                .allMatch(change -> change instanceof Change.LineChange line && line.added()));
        update.apply();

        assertThat(update.inspect()).isInstanceOf(StepState.Done.class);
        assertThat(here.text(FILE)).contains("# the oldest machine", "name: etcd2");
        assertThat(here.text(FILE.resolveSibling("prod.yaml.before"))).isEqualTo(TEXT);
    }

    @Test
    void refusesAChangeThatTheFileCannotHave() {
        assertThatThrownBy(() -> cluster.with(text -> text.withMember(NodeSpec.of("etcd1", "10.0.0.2"))))
                .isInstanceOf(OperatorException.class)
                .hasMessageContaining("etcd1");
    }

    private static KnownCluster known(ClusterDocument document) {
        return new KnownCluster(document, document.spec(), new ClusterDirectory(Path.of("/srv/quorate/clusters/prod")));
    }
}
