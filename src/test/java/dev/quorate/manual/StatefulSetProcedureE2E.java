package dev.quorate.manual;

import dev.quorate.testing.Waits;
import dev.quorate.testing.hosts.Chart;
import dev.quorate.testing.hosts.HelmRelease;
import dev.quorate.testing.hosts.StatefulSetNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the manual's procedure for a Helm release, on our imitation of Bitnami's chart. */
@Tag("hosts")
@Tag("long")
class StatefulSetProcedureE2E {
    /** Lines that depend on the moment in a crash loop, or on the speed of the machine. */
    private static final Pattern PASSING = Pattern.compile(
            "(?m)^  (etcd-\\d[:,] (?!its container)|not checked: whether|etcdserver: ).*\\n(  (?!etcd-|not checked).*\\n)*");

    @Test
    void rebuildsTheClusterFromTheLastVolume(@TempDir Path home) throws Exception {
        StatefulSetNode node = StatefulSetNode.start();
        String kubeconfig = Files.readString(node.kubeconfig()).replace("kubernetes-super-admin@kubernetes", "prod");
        Files.writeString(Files.createDirectory(home.resolve(".kube")).resolve("config"), kubeconfig);
        try (var release = new HelmRelease(node, Chart.BITNAMI_12)) {
            release.install(3, Map.of());
            release.kubectl(
                    "exec", "etcd-0", "--", "etcdctl", "--user=root:root-password", "put", "/app/motd", "hello");
            release.signal("etcd-2", "STOP"); // or the new etcd-1 would rejoin by itself
            release.loseVolume("etcd-1");
            release.loseVolume("etcd-2");
            Waits.await("two restarts of both pods")
                    .atMost(Duration.ofMinutes(4))
                    .until(() -> release.field("pods", "{.items[1:3].status.containerStatuses[0].restartCount}")
                            .matches("[2-9] [2-9]"));
            ProcedureReplay replay = ProcedureReplay.onThisMachine("helm-release.md", home)
                    .showing("busybox:1", StatefulSetNode.HELPER_IMAGE)
                    .showing("shop", release.namespace());

            replay.runUntil("quorate recover force-new-cluster");
            replay.followAdvice();
            replay.runRestAndCompare(text -> PASSING.matcher(text).replaceAll(""));
        }
    }
}
