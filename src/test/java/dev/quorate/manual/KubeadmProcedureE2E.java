package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import dev.quorate.testing.hosts.KubernetesNodes;
import dev.quorate.testing.hosts.SingleKubeadmNode;
import dev.quorate.testing.terminal.TerminalDriver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Replays the manual's procedure for a single kubeadm node, as root on that node. */
@Tag("hosts")
@Tag("long")
@Timeout(900)
class KubeadmProcedureE2E {

    private static final String NODE = SingleKubeadmNode.NAME;

    @Test
    void backsUpAndRestoresTheNode() throws Exception {
        try (KubernetesNodes nodes = SingleKubeadmNode.fresh()) {
            nodes.kubectl("create namespace shop");
            String ssh = Tools.require("ssh").toString();
            String config = nodes.hosts().sshConfig().toString();
            ProcedureReplay replay = new ProcedureReplay(
                            "kubeadm-node.md",
                            command -> TerminalDriver.program(ssh, "-qt", "-F", config, "root@" + NODE, command))
                    .showing("10.0.0.1", nodes.hosts().address(NODE));

            replay.runUntil("quorate recover");
            nodes.shell(NODE, "kill -STOP $(pidof etcd); cd /var/lib/etcd/member; shred wal/*.wal snap/db");
            nodes.shell(NODE, "kill -KILL $(pidof etcd)");
            KubernetesNodes.await("a failed start of etcd")
                    .untilAsserted(() ->
                            assertThat(replay.run("quorate recover --full")).contains("failed to open database"));
            replay.runUntil("quorate recover restore");
            replay.followAdvice();

            replay.runRestAndCompare();
        }
    }
}
