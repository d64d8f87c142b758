package dev.quorate.change.schedule;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Refuses a backup that etcd would not admit, before its files replace those of a backup that works. It logs in from this machine
 * as the service will from the host. If that is not possible, the first run of the service decides.
 */
public record CheckBackupLogin(OperationContext cluster, NodeLayout member, SnapshotSchedule schedule)
        implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check backup login", member.name());
    }

    @Override
    public StepState inspect() {
        Optional<EtcdSettings.Credentials> login = schedule.logins().credentials();
        if (login.isPresent()) {
            return isRefused(cluster.settings(List.of(member)).withCredentials(login.get()))
                    ? StepState.blocked(
                            "etcd refuses the password of %s, or that user lacks the role root"
                                    .formatted(login.get().user()),
                            "use the present password of a user who has the role root")
                    : StepState.done();
        }
        return asService().filter(this::isRefused).isEmpty()
                ? StepState.done()
                : StepState.blocked(
                        "authentication is enabled, and a backup needs the login of a user who has the role root",
                        "add --copy-login to give the hosts your own login, or --login-file FILE with USER:PASSWORD");
    }

    @Override
    public boolean stopsPlan() {
        return true;
    }

    /** Empty if the service uses a certificate of which this machine has no copy. */
    private Optional<EtcdSettings> asService() {
        if (cluster.spec().tls().clients() == TlsMode.MUTUAL && cluster.keepsCertificates()) {
            return Optional.empty();
        }
        Optional<ClusterCertificates.Pair> onHost = new ClusterCertificates(cluster.spec()).forLogin(member.member());
        Optional<Path> certificate = onHost.flatMap(pair -> copyOf(pair.certificate()));
        Optional<Path> key = onHost.flatMap(pair -> copyOf(pair.key()));
        if (onHost.isPresent() && (certificate.isEmpty() || key.isEmpty())) {
            return Optional.empty();
        }
        EtcdSettings own = cluster.settings(List.of(member));
        var tls = new EtcdSettings.Tls(
                own.tls().caCertificate(), certificate, key, own.tls().skipVerify());
        return Optional.of(new EtcdSettings(own.endpoints(), tls, Optional.empty(), own.timeouts(), own.keepAlive())
                .withCluster(own.cluster()));
    }

    private Optional<Path> copyOf(Path onHost) {
        return new ClusterCertificates(cluster.spec())
                .filesFor(member.member()).stream()
                        .filter(file -> file.target().equals(onHost))
                        .map(file -> cluster.pki().directory().resolve(file.stored()))
                        .filter(Files::exists)
                        .findFirst();
    }

    /** Listing the users needs the same role as a snapshot. */
    private boolean isRefused(EtcdSettings settings) {
        try (EtcdClient client = cluster.tools().clients().connect(settings)) {
            client.access().users();
            return false;
        } catch (OperatorException e) {
            return e.failure().refusal().isAboutLogin();
        }
    }
}
