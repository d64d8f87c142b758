package dev.quorate.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.statefulset.FakeKubectl;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.SpecWriter;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No member responds in these tests. */
class StatefulSetAdopterTest {

    private FakeKubectl api;

    @BeforeEach
    void install(@TempDir Path directory) {
        api = new FakeKubectl(directory);
    }

    private Adoption adopt(String statefulSet) throws InterruptedException {
        return new StatefulSetAdopter(api.withStatefulSet(statefulSet).find(), Optional::empty).adopt("shop");
    }

    @Test
    void writesAFileThatReadsBackFromTheTemplateAlone() throws Exception {
        ClusterSpec spec = adopt(FakeKubectl.GUIDE).spec();

        assertThat(ClusterDocument.parse(Path.of("shop.yaml"), SpecWriter.write(spec, ""))
                        .spec())
                .isEqualTo(spec);
        assertThat(spec.members().stream().map(new MemberUrls(spec)::advertiseClients))
                .containsExactly("https://etcd-0.peers:2379", "https://etcd-1.peers:2379", "https://etcd-2.peers:2379");
        assertThat(spec.members().getLast().overrides().option(Setting.WAL_DIR)).contains("/data/wal");
        assertThat(api.calls()).singleElement().asString().contains("get statefulsets");
    }

    @Test
    void keepsTheMembersOfAStatefulSetThatWasScaledDown() throws Exception {
        Adoption adoption = adopt(FakeKubectl.GUIDE.replace("\"replicas\": 3", "\"replicas\": 0"));

        assertThat(adoption.spec().members()).extracting(NodeSpec::name).containsExactly("etcd-0", "etcd-1", "etcd-2");
        assertThat(adoption.remarks()).containsExactly("the StatefulSet has 0 replicas, but the cluster has 3 members");
    }

    @Test
    void takesTheVersionOfAnUntaggedImageFromALog() throws Exception {
        api.with("logs-etcd-1", "{\"msg\":\"starting an etcd server\",\"etcd-version\":\"3.5.21\"}");

        assertThat(adopt(FakeKubectl.GUIDE.replace("v3.6.4", "latest"))
                        .spec()
                        .etcd()
                        .version())
                .hasToString("3.5.21");
    }

    @Test
    void saysThatAVersionIsOnlyAssumed() throws Exception {
        assertThat(adopt(FakeKubectl.GUIDE.replace("v3.6.4", "latest")).remarks())
                .singleElement()
                .asString()
                .contains("is unknown");
    }

    @Test
    void refusesATemplateThatDoesNotShowTheNames() {
        assertThatThrownBy(() -> adopt(FakeKubectl.GUIDE.replace("--name=$(POD)", "--name=$(SET_BY_A_WEBHOOK)")))
                .hasMessageStartingWith("cannot determine the settings of the members");
    }
}
