package dev.quorate.feature.admin.pki;

import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.certificate.Revocation;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.NodeSpec;
import java.time.Clock;
import java.util.List;

/** Installs a new revocation list on the members of a cluster, for {@code pki revoke} and {@code pki crl}. */
record RevokeCertificates(String name, List<ClusterAuthority> authorities, Revocation.Request request)
        implements ClusterOperation {

    @Override
    public List<Stage> plan(OperationContext cluster) {
        return authorities.stream()
                .map(authority -> new Revocation(cluster, authority, request))
                .flatMap(revocation -> revocation.stages().stream())
                .toList();
    }

    /** A refusal before the plan does not advise running the same command again. */
    @Override
    public Stage prerequisites(OperationContext cluster) {
        return plan(cluster).getFirst();
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("members will refuse new connections with a revoked certificate");
    }

    @Override
    public boolean asks() {
        return false;
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.READS;
    }

    /** A host that is down must not keep a stolen certificate working on the others. The command still fails. */
    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public FailureException explained(KnownCluster known, FailureException failure) {
        PkiStore pki = known.pki(Clock.systemUTC());
        boolean begun = authorities.stream()
                .flatMap(authority -> new StoreRevocations(authority.store(pki)).pending().keySet().stream())
                .anyMatch(request.names()::containsKey);
        return begun
                ? failure.withHint(hint -> hint.plus(
                        ". ",
                        Hint.repeat("A member may still accept the certificate until '%s' succeeds".formatted(name))))
                : failure;
    }
}
