package dev.quorate.cluster.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.testing.FakeHost;
import org.junit.jupiter.api.Test;

class HostContainersTest {

    @Test
    void anEngineThatFailsIsNotAHostWithoutContainers() {
        FakeHost host = new FakeHost("etcd1").answeringBeginning("sh -c", "unlisted docker\n");

        assertThatThrownBy(() -> HostContainers.on(host)).hasMessage("docker cannot list the containers on etcd1");
    }

    @Test
    void anEngineThatFailsDoesNotHideAUnit() throws InterruptedException {
        FakeHost host = new FakeHost("etcd1").answeringBeginning("sh -c", "unlisted docker\nnative etcd.service\n");

        assertThat(HostContainers.on(host).hasNativeEtcd()).isTrue();
    }
}
