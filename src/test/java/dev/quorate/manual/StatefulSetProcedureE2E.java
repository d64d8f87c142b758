package dev.quorate.manual;

import org.junit.jupiter.api.io.TempDir;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.nio.file.Files;
import java.util.Map;
import dev.quorate.testing.hosts.HelmRelease;
import org.junit.jupiter.api.Test;
import dev.quorate.testing.hosts.Chart;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** Replays the manual's procedure for a Helm release, on our imitation of Bitnami's chart. */
@Tag("hosts")
@Tag("long")
class StatefulSetProcedureE2E {
    @Test
    void rebuildsTheClusterFromTheLastVolume(@TempDir Path home) throws Exception {
        StatefulSetNode node = StatefulSetNode.start();
        String kubeconfig = Files.readString(node.kubeconfig()).replace("kubernetes-super-admin@kubernetes", "prod");
        Files.writeString(Files.createDirectory(home.resolve(".kube")).resolve("config"), kubeconfig);
        try (var release = new HelmRelease(node, Chart.BITNAMI_12)) {
            release.install(3, Map.of());
            release.kubectl("exec", "etcd-0", "--", "etcdctl", "--user=root:root-password", "put", "/app/motd", "hello");
            release.signal("etcd-2", "STOP"); // or the new etcd-1 would rejoin by itself
            release.loseVolume("etcd-1");
            release.loseVolume("etcd-2");
            ProcedureReplay replay = ProcedureReplay.onThisMachine("helm-release.md", home)
                    .showing("busybox:1", StatefulSetNode.HELPER_IMAGE)
                    .showing("shop", release.namespace());

            replay.runUntil("quorate recover force-new-cluster");
            replay.followAdvice();
            replay.runRestAndCompare();
        }
    }
}
