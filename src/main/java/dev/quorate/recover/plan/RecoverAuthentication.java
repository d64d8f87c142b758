package dev.quorate.recover.plan;

import dev.quorate.command.Invocation;
import dev.quorate.etcd.EtcdSettings;
import dev.quorate.failure.ExitCode;
import dev.quorate.failure.OperatorException;
import dev.quorate.guard.Risk;
import dev.quorate.operation.ClientSettings;
import dev.quorate.operation.ClusterOperation;
import dev.quorate.operation.KnownCluster;
import dev.quorate.operation.OperationContext;
import dev.quorate.operation.RootCertificate;
import dev.quorate.plan.PlanReport;
import dev.quorate.plan.Stage;
import dev.quorate.provision.node.RunningCluster;
import dev.quorate.spec.ClusterSpec;
import dev.quorate.spec.NodeSpec;
import dev.quorate.spec.TlsMode;
import dev.quorate.x509.PassphraseSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lets the operator log in again after the password of root was lost. It needs no host and restarts nothing.
 *
 * @param password asks for the new one
 */
record RecoverAuthentication(Supplier<String> password, PassphraseSource passphrases) implements ClusterOperation {
    @Override
    public String name() {
        return "recover auth";
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec cluster) {
        return List.of();
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        if (cluster.spec().tls().clients() != TlsMode.MUTUAL) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the members of %s verify no client certificates, so none can replace the password"
                            .formatted(cluster.spec().name()),
                    "'runbook locked-out' shows how to let one member accept a certificate for a moment");
        }
        // Without the login of the session, which would ask for the lost password.
        EtcdSettings settings = ClientSettings.of(cluster.spec(), cluster.home(), cluster.pki(), cluster.saved());
        var running = new RunningCluster(
                cluster.spec().name(),
                cluster.tools().clients(),
                settings,
                cluster.tools().patience());
        var root = new RootCertificate(
                cluster.pki(), passphrases, cluster.home().directory().resolve("recover-auth.pem"));
        return List.of(Stage.of(new SetRootPassword(running, root, password)));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "root gets a new password: programs that log in with the old one will be refused; no data is lost");
    }

    @Override
    public void done(Invocation line, KnownCluster cluster, PlanReport report) {
        line.note("no data was lost, and other users are unchanged; log in: set user root");
    }
}
