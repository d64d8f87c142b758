package dev.quorate.feature.observe.doctor;

import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.schedule.SeenSchedule;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.stages.CheckRepairable;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.ClusterUp;
import dev.quorate.change.stages.ManifestGuards;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.Definitions;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.load.SyncTimes;
import dev.quorate.feature.observe.doctor.check.UnfinishedTlsSwitch;
import dev.quorate.feature.observe.doctor.reading.HostReading;
import dev.quorate.feature.observe.doctor.reading.HostReadings;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.Sessions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what the checks need from the hosts of the session's cluster. Changes nothing on them. */
record HostExamination(
        Sessions sessions,
        ClusterChoice choice,
        Supplier<ClusterHosts> hosts,
        Supplier<OperationRunner> operations,
        Clock clock) {

    /**
     * Inspects the hosts, if the cluster in use has a cluster file.
     *
     * @throws OperatorException if that file has errors
     */
    HostReadings read(ClusterEvidence evidence) throws InterruptedException {
        if (!knowsHosts()) {
            return HostReadings.NONE;
        }
        KnownCluster cluster = choice.current();
        List<HostReply<HostReading>> replies =
                HostReply.fromAll(hosts.get(), cluster, layout -> read(layout, evidence));
        SeenSchedule.keep(
                cluster.clusterDirectory(),
                replies.stream().map(reply -> reply.map(HostReading::schedule)).toList(),
                clock.instant());
        return compared(cluster, replies, false);
    }

    /** Whom each member has refused, according to its log. */
    List<HostReply<List<RefusedClient>>> refusals() throws InterruptedException {
        if (!knowsHosts()) {
            return List.of();
        }
        return HostReply.fromAll(
                hosts.get(),
                choice.current(),
                layout -> layout.joins() ? List.of() : ClientSurvey.refusedBy(layout.node(), clock.instant()));
    }

    /** Those that were issued on this machine. The cluster file is not read, so that {@code --no-hosts} works if it has errors. */
    List<ClientCertificate> clientCertificates() {
        return sessions.current()
                .cluster()
                .filter(choice.files()::has)
                .map(name -> choice.files().of(name).getParent())
                .map(ClusterDirectory::new)
                .map(directory -> ClientCertificate.in(PkiStore.at(directory.pki(), clock)))
                .orElse(List.of());
    }

    boolean knowsHosts() {
        return sessions.current().cluster().filter(choice.files()::has).isPresent();
    }

    List<HostReply<SyncTimes>> measureDisks() throws InterruptedException {
        return HostReply.fromAll(hosts.get(), choice.current(), layout -> SyncTimes.of(layout.node()));
    }

    /**
     * Reads only the certificates, and who may read the keys and the data.
     *
     * @param saved whether it has a cluster file, with which the hosts can be compared
     */
    HostReadings readSecrets(KnownCluster cluster, boolean saved) throws InterruptedException {
        List<HostReply<HostReading>> replies = HostReply.fromAll(
                hosts.get(),
                cluster,
                layout -> new HostReading(
                        Optional.empty(), List.of(), certificates(layout), Optional.empty(), List.of()));
        return saved ? compared(cluster, replies, true) : new HostReadings(replies, List.of());
    }

    private HostReadings compared(KnownCluster cluster, List<HostReply<HostReading>> replies, boolean onlySecrets) {
        Set<String> reached = replies.stream()
                .filter(reply -> reply.value().isPresent())
                .map(HostReply::member)
                .collect(Collectors.toSet());
        List<StepOutcome> drift = reached.isEmpty()
                ? List.of()
                : operations
                        .get()
                        .preview(cluster, new HostFileComparison(reached, onlySecrets))
                        .outcomes();
        return new HostReadings(replies, drift);
    }

    private static HostReading read(NodeLayout layout, ClusterEvidence evidence) throws InterruptedException {
        Optional<HostEvidence> host = evidence.members().stream()
                .filter(member -> member.name().equals(layout.member().name()))
                .flatMap(member -> member.host().stream())
                .findFirst();
        Optional<Failure> unread = host.flatMap(HostEvidence::unread);
        if (unread.isPresent()) {
            throw new OperatorException(unread.get());
        }
        try (var certificates = layout.host().ask(() -> certificates(layout));
                var schedule = layout.host().ask(() -> ScheduleStatus.of(layout))) {
            Definitions.SettingRisks risks = layout.runtime().definitions().risks(layout);
            return new HostReading(host, risks.forcedBy(), certificates.get(), schedule.get(), risks.withoutVolume());
        }
    }

    private static Map<Path, X509Certificate> certificates(NodeLayout layout) throws InterruptedException {
        ClusterCertificates paths = new ClusterCertificates(layout.spec());
        Map<Path, X509Certificate> found = new LinkedHashMap<>();
        List<Path> files = Stream.concat(
                        paths.trusted().stream(),
                        paths.served(layout.member()).stream().map(ClusterCertificates.Pair::certificate))
                .toList();
        for (Path file : files) {
            layout.host()
                    .files()
                    .present(file)
                    .flatMap(present -> PemFiles.chain(present.content()))
                    .ifPresent(chain ->
                            found.put(file, chain.certificates().getFirst().x509()));
        }
        return found;
    }

    /** The stages of {@code cluster up} that write files, and the rehearsal of a repair, on the hosts of {@code members}. Only for a dry run; it needs no quorum. */
    private record HostFileComparison(Set<String> members, boolean onlySecrets) implements ClusterOperation {

        @Override
        public String name() {
            return "doctor";
        }

        @Override
        public MemberAccess access() {
            return MemberAccess.READS;
        }

        @Override
        public List<Stage> plan(OperationContext cluster) {
            ClusterStages stages = new ClusterStages(cluster, PlanOptions.NONE);
            if (onlySecrets) {
                return List.of(stages.prepareDirectories(), stages.distributeCertificates());
            }
            return cluster.inspectedTogether(List.of(
                    CheckRepairable.of(cluster, false),
                    Stage.of(new UnfinishedTlsSwitch(cluster.name()))
                            .onlyIf(cluster.cluster().isSwitchingToTls()),
                    stages.installEtcd(),
                    stages.prepareDirectories(),
                    stages.distributeCertificates(),
                    stages.writeConfigurations(),
                    stages.writeUnits(),
                    stages.configureFirewalls(),
                    stages.writeProfiles(),
                    Stage.parallel(cluster.current(), member -> new PreventEmptyStart(member)),
                    new ManifestGuards(cluster).compare()));
        }

        @Override
        public List<NodeSpec> hosts(ClusterSpec cluster) {
            return cluster.members().stream()
                    .filter(member -> members.contains(member.name()))
                    .toList();
        }

        @Override
        public Risk risk(PlanReport preview) {
            return ClusterUp.asShown(preview);
        }
    }
}
