package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.records.UnfinishedOperation.Commands;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperation.State;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.file.ClusterDocument;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one answer to what is unfinished in a cluster, as far as this machine knows. A recovery, a switch to TLS and a CA rotation keep
 * what they need to continue in files of their own, and are unfinished exactly as long as those exist.
 */
public final class UnfinishedOperations {

    private final ClusterDirectory cluster;
    private final List<UnfinishedOperation> journal;
    private final Lazy<AppliedSettings> applied;
    private final Lazy<Optional<ClusterLock.Holder>> lock;

    private UnfinishedOperations(ClusterDirectory cluster) {
        this.cluster = cluster;
        this.journal = new OperationJournal(cluster).read();
        this.applied = new Lazy<>(() -> AppliedSettings.read(cluster));
        this.lock = new Lazy<>(() -> ClusterLock.holder(cluster));
    }

    public static List<UnfinishedOperation> of(ClusterDirectory cluster) {
        var records = new UnfinishedOperations(cluster);
        return Stream.of(
                        records.recovery().stream(),
                        records.tlsSwitch().stream(),
                        records.rotation().stream(),
                        records.journal.stream().filter(records::standsAlone))
                .flatMap(each -> each)
                .map(records::forThisMachine)
                .map(records::withRemainingWays)
                .map(records::withPresentState)
                .toList();
    }

    /** A CA rotation as it begins. */
    public static UnfinishedOperation rotation(String cluster) {
        return UnfinishedOperation.of(Kind.ROTATION, "pki rotate-ca", cluster).abandonedBy("");
    }

    /** The return from the last step of a CA rotation. Applying the cluster file meanwhile would remove the old CA again. */
    public static UnfinishedOperation returnToOldAuthority(String cluster) {
        return rotation(cluster)
                .continuedBy("pki rotate-ca %s --until-step 2".formatted(cluster))
                .abandonedBy("pki rotate-ca " + cluster)
                .aheadOfFile("the members are being made to trust the old CA again");
    }

    /** {@code operation} when its member has left the cluster. Applying the cluster file meanwhile would add it again. */
    public static UnfinishedOperation afterLeaving(UnfinishedOperation operation, String cluster) {
        return operation
                .abandonedBy("member replace %s %s".formatted(operation.member(), cluster))
                .aheadOfFile(operation.member() + " has left the cluster, but the cluster file has not been updated");
    }

    /** The addition of {@code members} as it begins. Each of them can be abandoned by itself. */
    public static List<UnfinishedOperation> growth(List<NodeSpec> members, String cluster) {
        return members.stream()
                .map(member -> UnfinishedOperation.of(Kind.GROW, growCommand(members), cluster)
                        .about(member.name())
                        .continuedBy(growCommand(List.of(member)) + " " + cluster)
                        .abandonedBy("cluster shrink %s %s".formatted(member.name(), cluster)))
                .toList();
    }

    private static String growCommand(List<NodeSpec> members) {
        return members.stream()
                .map(member -> member.name() + "=" + member.address())
                .collect(Collectors.joining(" ", "cluster grow ", ""));
    }

    /** A switch to TLS as it begins. */
    public static UnfinishedOperation tlsSwitch(String cluster) {
        return UnfinishedOperation.of(Kind.TLS_SWITCH, "cluster up", cluster);
    }

    private Optional<UnfinishedOperation> inJournal(Kind kind) {
        return journal.stream().filter(each -> each.kind() == kind).findFirst();
    }

    /** An operation on a member that is no longer in the cluster file has nothing left to do. */
    private boolean standsAlone(UnfinishedOperation operation) {
        if (operation.kind() == Kind.ROTATION || operation.kind() == Kind.TLS_SWITCH) {
            return false;
        }
        return operation.member().isEmpty() || isInClusterFile(operation.member());
    }

    private boolean isInClusterFile(String member) {
        return applied.get()
                .inForce()
                .map(file -> file.spec().member(member).isPresent())
                .orElse(true);
    }

    /** How a recovery continues depends on the hosts, and its command may name a file of this machine, so {@code recover} gives it. */
    private Optional<UnfinishedOperation> recovery() {
        if (!cluster.has(StateFile.RECOVERY)) {
            return Optional.empty();
        }
        return Optional.of(recovery(cluster.name()));
    }

    public static UnfinishedOperation recovery(String cluster) {
        return UnfinishedOperation.of(Kind.RECOVERY, "recover", cluster).abandonedBy("recover abort " + cluster);
    }

    /** The step that a CA rotation has reached on this machine; empty if there is none. */
    public static Optional<Integer> rotationStep(ClusterDirectory cluster) {
        var rotation = new AuthorityRotation(PkiStore.at(cluster.pki(), Clock.systemUTC()), Clock.systemUTC());
        if (!rotation.isOpen()) {
            return Optional.empty();
        }
        return Optional.of(rotation.isAdopted() ? (rotation.trustsFormer() ? 2 : 3) : 1);
    }

    private Optional<UnfinishedOperation> rotation() {
        Optional<String> phase = rotationStep(cluster)
                .map("it has reached step %d of 3"::formatted)
                .or(() -> cluster.state(StateFile.ROTATION).lines().stream()
                        .filter(step -> step.matches("[123]"))
                        .findFirst()
                        .map(
                                "it has reached step %s of 3, and only a machine with the new CA can continue it"
                                        ::formatted));
        if (phase.isEmpty()) {
            return Optional.empty();
        }
        UnfinishedOperation operation = inJournal(Kind.ROTATION)
                .orElseGet(() -> rotation(cluster.name()).in(State.PAUSED, ""));
        if (operation.progress().exclusive()) {
            return Optional.of(operation);
        }
        return Optional.of(operation.inPhase(phase.get(), false));
    }

    private Optional<UnfinishedOperation> tlsSwitch() {
        Optional<UnfinishedOperation> begun = inJournal(Kind.TLS_SWITCH);
        String up = "cluster up " + cluster.name();
        var undo = new Commands(up, up, "undo the change of configuration.tls in the cluster file");
        if (!cluster.has(StateFile.TLS_SWITCH)) {
            return begun.map(operation -> operation.with(undo).inPhase(TlsSwitch.Phase.PLAIN.text(), false));
        }
        UnfinishedOperation operation = begun.orElseGet(() -> tlsSwitch(cluster.name()));
        return Optional.of(applied.get()
                .tlsSwitch()
                .map(change -> operation
                        .with(change.canReturnTo(change.from()) ? undo : partly(change, up))
                        .inPhase(change.phase().text(), true))
                .orElseGet(() ->
                        operation.abandonedBy("").inPhase(cluster.state(StateFile.TLS_SWITCH) + " is damaged", true)));
    }

    private static Commands partly(TlsSwitch change, String up) {
        return change.canReturnTo(
                        new TlsSwitch.Modes(change.from().clients(), change.to().peers()))
                ? new Commands(up, up, "set configuration.tls.clients to none in the cluster file (the peers keep TLS)")
                : new Commands(up, "", "");
    }

    /** Certificates that a colleague has renewed are not here, so they must be issued again. */
    private UnfinishedOperation forThisMachine(UnfinishedOperation operation) {
        return operation.kind() == Kind.RENEWAL && new ForeignRenewal(cluster).hasItsCertificatesElsewhere()
                ? operation.continuedBy("pki renew --all --install --cluster " + cluster.name())
                : operation;
    }

    /**
     * A change of version cannot be abandoned when no member has the former one, as after the replacement of the last. It has a phase
     * while further versions are to follow.
     */
    private UnfinishedOperation withRemainingWays(UnfinishedOperation operation) {
        if (operation.kind() != Kind.VERSION || !operation.progress().phase().isEmpty()) {
            return operation;
        }
        AppliedSettings settings = applied.get();
        Function<ClusterDocument, EtcdVersion> version =
                file -> file.spec().etcd().version();
        boolean allChanged = !settings.switched().isEmpty()
                && JoinedMembers.of(cluster).names().stream()
                        .allMatch(member -> settings.of(member)
                                .map(version)
                                .equals(settings.inForce().map(version)));
        return allChanged ? operation.abandonedBy("") : operation;
    }

    /** A console that was killed could not record that. */
    private UnfinishedOperation withPresentState(UnfinishedOperation operation) {
        boolean runs =
                (operation.kind() == Kind.RECOVERY || operation.progress().state() == State.RUNNING)
                        && lock.get()
                                .filter(holder -> holder.subjects().contains(operation.key()))
                                .isPresent();
        if (runs || operation.progress().state() == State.RUNNING) {
            return operation.in(
                    runs ? State.RUNNING : State.STOPPED, operation.progress().by());
        }
        return operation;
    }
}
