package dev.quorate.cluster.shared;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Gives a machine that has copied the shared record a certificate and a context. {@code cluster adopt} and a command with {@code --file}
 * differ only in how they find the hosts.
 */
public record ClusterAccess(ClusterHosts hosts, SavedConnection saved) {

    /** Joins the cluster of {@code --file} for a diagnosis, which goes on even if that file is out of date. */
    public void join(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        Consumer<String> notes = invocation::note;
        if (new LocalCopy(cluster).externalFile().isEmpty()
                || cluster.spec().service().route().isPresent()
                || (!cluster.isNew() && saved.to(cluster.name()).isPresent())) {
            return;
        }
        saved.requireName(cluster);
        CopyComparison found = CopyComparison.of(cluster, HostRecords.read(hosts, cluster, _ -> true));
        if (cluster.isNew() && found.standing() == CopyComparison.Standing.BEHIND) {
            saved.beforeJoining(invocation, cluster);
            notes.accept(joining(cluster));
            CopyUpdate update = CopyUpdate.of(found);
            update.apply(notes);
            after(update, notes);
        } else {
            complete(found, notes);
        }
    }

    /** The note with which a command begins to join {@code cluster}. */
    public static String joining(KnownCluster cluster) {
        return "%s already exists; copying its record from the hosts to %s"
                .formatted(cluster.name(), cluster.clusterDirectory().directory());
    }

    /** Finishes a join with {@code --file} that has saved no context, because it was interrupted or made by an earlier release. */
    public void complete(CopyComparison found, Consumer<String> notes) throws InterruptedException {
        if (found.base().isPresent()
                && found.copy().externalFile().isPresent()
                && Files.exists(found.copy().cluster().clusterDirectory().file())
                && saved.to(found.copy().cluster().name()).isEmpty()) {
            provide(
                    found.copy().cluster().saved(),
                    found.hosts().holders(found.base().get()),
                    notes);
        }
    }

    /** Gives a copy that {@code update} was applied to the cluster's ID, a login and a context. */
    public void after(CopyUpdate update, Consumer<String> notes) throws InterruptedException {
        KnownCluster updated = update.comparison().copy().cluster().saved();
        HostRecords records = update.comparison().hosts();
        records.copyIdentity(updated);
        provide(updated, records.holders(update.record()), notes);
    }

    /** A context that {@link SavedConnection#beforeJoining} has left is the operator's, and stays. A repair can go on without one. */
    private void provide(KnownCluster cluster, List<String> holders, Consumer<String> notes)
            throws InterruptedException {
        Optional<EtcdSettings> context = saved.to(cluster.name());
        if (context.isPresent() || cluster.clusterDirectory().isScratch()) {
            MemberLogin.copyIfNeeded(cluster, hosts, context, holders, notes);
            return;
        }
        try {
            saved.add(cluster.name(), connection(cluster, holders, false, notes), notes);
        } catch (OperatorException e) {
            Tolerated.failure("save the context " + cluster.name(), e);
        }
    }

    /**
     * The connection to a cluster that has just been joined: with the operator's certificate, or else with a copy of a member's.
     *
     * @param holders the members whose hosts are asked first
     * @param ofMember whether to use a member's certificate even if the operator has one
     * @throws OperatorException if there is neither
     */
    public EtcdSettings connection(KnownCluster cluster, List<String> holders, boolean ofMember, Consumer<String> notes)
            throws InterruptedException {
        ClusterSpec spec = cluster.spec();
        EtcdSettings.Tls offered = saved.offered(spec);
        boolean own = !ofMember
                && (spec.tls().clients() == TlsMode.MUTUAL
                        ? offered.certificate().isPresent()
                        : offered.configured());
        if (!own) {
            MemberLogin.copyIfNeeded(cluster, hosts, Optional.empty(), holders, notes);
        }
        var given = new EtcdSettings(
                ClientSettings.endpoints(spec),
                offered,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT);
        return ClientSettings.of(
                spec,
                cluster.clusterDirectory(),
                cluster.pki(Clock.systemUTC()),
                _ -> own ? Optional.of(given) : Optional.empty());
    }
}
