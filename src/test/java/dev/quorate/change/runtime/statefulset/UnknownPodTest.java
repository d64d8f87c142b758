package dev.quorate.change.runtime.statefulset;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.cluster.statefulset.FakeKubectl;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What could not be seen of a pod is not taken for harmless. */
class UnknownPodTest {
    private static final String RUNNING = """
            {"metadata": {"name": "etcd-0"}, "spec": {"nodeName": "node1", "containers": [{"name": "server"}]},
             "status": {"phase": "Running", "containerStatuses": [
              {"name": "server", "containerID": "c://1", "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}}""";

    @Test
    void aLogThatCannotBeReadIsNotAnEmptyOne(@TempDir Path directory) {
        FakeKubectl kubectl = new FakeKubectl(directory).with("logs-etcd-0.error", "no route to host");
        var access = new PodAccess(Templates.SPEC, kubectl.kubectl(), "etcd-0", _ -> {});

        assertThatThrownBy(() -> access.recentLog(Duration.ofSeconds(20))).hasMessageContaining("no route to host");
    }

    @Test
    void refusesAMountIfTheNodeCannotBeTested(@TempDir Path directory) throws Exception {
        FakeKubectl kubectl = new FakeKubectl(directory)
                .withStatefulSet(FakeKubectl.GUIDE)
                .with("pod-etcd-0", RUNNING)
                .with("etcd-0.error", "no cat")
                .with("create.error", "exceeded quota");
        StatefulSetDefinition definition = kubectl.find();
        var access = new PodAccess(definition.spec(), kubectl.kubectl(), "etcd-0", _ -> {});

        assertThatThrownBy(new SelinuxLevel(access, definition)::requireSafeMount)
                .hasMessageContaining("if the node node1 uses SELinux");
    }
}
