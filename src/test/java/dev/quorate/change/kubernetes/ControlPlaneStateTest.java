package dev.quorate.change.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControlPlaneStateTest {
    private static final List<NodeSpec> MEMBERS = List.of(NodeSpec.of("a", "10.0.0.1"), NodeSpec.of("b", "10.0.0.2"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd-servers https://127.0.0.1:2379                        | a
        etcd-servers https://[::1]:2379                            | a
        etcd-servers https://10.0.0.1:2379,https://10.0.0.2:2379   | a b
        etcd-servers-overrides /events#https://10.0.0.2:2379;x:y:z | b
        etcd-servers https://127.0.0.1:2383                        | ''
        etcd-servers https://10.9.9.9:2379                         | ''
        etcd-servers unix:///run/kine.sock                         | ''
        manifest kube-apiserver                                    | ''
        """)
    void anApiServerOfAnotherEtcdUsesNoMember(String line, String used) {
        assertThat(String.join(
                        " ", new TreeSet<>(ControlPlaneState.parse(line).uses(MEMBERS, MEMBERS.getFirst(), 2379))))
                .isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        manifest kube-controller-manager,process kubelet                       | ''
        stopped kube-controller-manager,process kubelet                        | ''
        manifest kube-controller-manager                                       | the kubelet is not running
        process kube-controller-manager,process kubelet                        | it is not a static pod
        stopped kube-controller-manager,stopped kube-apiserver,process kubelet | a recovery has stopped the API server
        """)
    void aControllerManagerIsStoppedOnlyIfItWouldStartAgain(String facts, String obstacle) {
        assertThat(ControlPlaneState.parse(facts.replace(',', '\n'))
                        .controllersObstacle()
                        .orElse(""))
                .isEqualTo(obstacle);
    }

    @Test
    void isDownOnlyWhenNoManifestAndNoProcessIsLeft() {
        String stopped = "interrupted yes\nstopped kube-apiserver\n";

        assertThat(ControlPlaneState.parse(stopped).isDown()).isTrue();
        assertThat(ControlPlaneState.parse(stopped + "process kube-apiserver").isDown())
                .isFalse();
        assertThat(ControlPlaneState.parse(stopped + "manifest kube-scheduler").isDown())
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "bind-address 0.0.0.0, https://127.0.0.1:6443",
        "bind-address fd00::1, https://[fd00::1]:6443",
        "secure-port 8443, https://127.0.0.1:8443"
    })
    void isAskedWhereItListens(String line, String url) {
        assertThat(ControlPlaneState.parse(line).url()).isEqualTo(url);
    }
}
