package dev.quorate.authority;

import dev.quorate.guard.Risk;
import dev.quorate.operation.ClusterOperation;
import dev.quorate.operation.OperationContext;
import dev.quorate.plan.PlanReport;
import dev.quorate.plan.Stage;
import dev.quorate.provision.step.member.RestartRules;
import java.util.List;
import java.util.Set;

/** Installs renewed certificates on the hosts. Members are restarted only if the authority they trust was renewed too. */
record InstallCertificates(RestartRules rules) implements ClusterOperation {

    @Override
    public String name() {
        return "pki renew --install";
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        CertificateInstallation installation =
                CertificateInstallation.ofAll(cluster, cluster.pki().authorityFile(), Set::of);
        return List.of(
                cluster.checkAuthority(),
                installation.distribute(),
                installation.record(),
                installation.start(),
                installation.check(),
                installation.restart(rules),
                Stage.of(cluster.awaitHealthy()),
                UpdateBundle.all(cluster.pki(), () -> false));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("members will show the renewed certificates from their next connection on");
    }
}
