package dev.quorate.cluster.home;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Modes;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.model.spec.file.FileEdits;
import dev.quorate.model.spec.file.SettingPath;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster as one command sees it, and the directory with its other files.
 *
 * @param document the settings that the command works with, under the path of the cluster file
 * @param applied what the members ran when the command began
 * @param bases the text that the command has started from in place of the cluster file, and then that text with each set of edits
 *     that it has taken; empty if it uses that file as it is
 * @param seen what the cluster file had when it was read, and the texts that the command has made of it before {@code document}
 */
public record KnownCluster(
        ClusterDocument document,
        ClusterSpec spec,
        ClusterDirectory clusterDirectory,
        AppliedSettings applied,
        List<String> bases,
        List<String> seen) {

    public KnownCluster {
        bases = List.copyOf(bases);
        seen = List.copyOf(seen);
    }

    KnownCluster(
            ClusterDocument document,
            ClusterSpec spec,
            ClusterDirectory clusterDirectory,
            AppliedSettings applied,
            List<String> bases) {
        this(
                document,
                spec,
                clusterDirectory,
                applied,
                bases,
                ClusterDraft.textOf(document.file()).stream().toList());
    }

    public KnownCluster(ClusterDocument document, ClusterSpec spec, ClusterDirectory clusterDirectory) {
        this(document, spec, clusterDirectory, AppliedSettings.read(clusterDirectory), List.of());
    }

    /** @throws OperatorException if the file has errors */
    public static KnownCluster of(ClusterDocument document, StateDirectory stateDirectory) {
        return of(
                document,
                new ClusterDirectory(stateDirectory.cluster(document.spec().name())));
    }

    /** @throws OperatorException if the file has errors */
    public static KnownCluster of(ClusterDocument document, ClusterDirectory clusterDirectory) {
        AppliedSettings applied = AppliedSettings.read(clusterDirectory);
        return new KnownCluster(document, applied.inPhase(document), clusterDirectory, applied, List.of());
    }

    /**
     * The cluster of {@code file} as its members run it, whatever has been edited in that file since.
     *
     * @throws OperatorException if the file has errors, and nothing has been applied
     */
    public static KnownCluster withoutDraft(Path file, StateDirectory stateDirectory) {
        ClusterDocument draft = ClusterFile.read(file);
        List<String> saved = new ClusterFiles(stateDirectory.clusters()).names();
        String place = ClusterFiles.nameOf(file);
        if (saved.contains(place)) {
            var directory = new ClusterDirectory(stateDirectory.cluster(place));
            if (directory.file().toAbsolutePath().equals(file.toAbsolutePath()) && directory.has(StateFile.JOINED)) {
                return withoutDraft(draft, directory);
            }
        }
        String name = (saved.contains(draft.faulty().name()) ? draft.faulty() : draft.spec()).name();
        return withoutDraft(draft, new ClusterDirectory(stateDirectory.cluster(name)));
    }

    /** Like {@link #withoutDraft(Path, StateDirectory)}. */
    public static KnownCluster withoutDraft(ClusterDocument draft, ClusterDirectory clusterDirectory) {
        return ClusterDraft.leaveOut(draft, clusterDirectory);
    }

    /** The same cluster as its members run it now. */
    public KnownCluster withoutDraft() {
        return withoutDraft(bases.isEmpty() ? document : ClusterFile.read(document.file()), clusterDirectory);
    }

    /** The edits of its cluster file that have not been applied. */
    public ClusterDraft draft() {
        return new ClusterDraft(this);
    }

    /** The cluster with {@code text}, which has some edits of its draft. */
    KnownCluster taking(String text) {
        KnownCluster edited = with(_ -> new ClusterText(text));
        List<String> all = Stream.concat(bases.stream(), Stream.of(text)).toList();
        return new KnownCluster(edited.document, edited.spec, clusterDirectory, applied, all, seen);
    }

    /** The same settings, with the records as they are now. */
    public KnownCluster reread() {
        AppliedSettings now = AppliedSettings.read(clusterDirectory);
        var read = new KnownCluster(
                document,
                now.inPhase(document),
                clusterDirectory,
                now,
                bases.isEmpty() ? List.of() : List.of(document.text()),
                seen);
        return applied.safeDefaults() ? read.toCreate() : read;
    }

    /**
     * For a command that creates the cluster if it is new: it then gets the safe defaults. If the hosts show that it exists after all,
     * the command begins again.
     */
    public KnownCluster toCreate() {
        if (!isNew()
                || clusterDirectory.has(StateFile.ADOPTED)
                || !MemberOwner.of(spec).allows(OwnerTask.CREATE)) {
            return this;
        }
        AppliedSettings safe = applied.withSafeDefaults();
        return new KnownCluster(document, safe.inPhase(document), clusterDirectory, safe, bases, seen);
    }

    /** @throws OperatorException if the cluster is new and its file has no version, which stands for an old release */
    public void requireVersionIfNew() {
        if (isNew() && !new ClusterText(document.text()).has("etcd", "version")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s does not specify etcd.version, which a new cluster needs".formatted(document.file()),
                    "add the line 'etcd: {version: %s}', or set version in the section etcd"
                            .formatted(Advisories.known().recommended()));
        }
    }

    /** The same cluster, as its directory describes it now, without a draft. */
    public KnownCluster saved() {
        return withoutDraft(ClusterFile.read(clusterDirectory.file()), clusterDirectory);
    }

    /** The same cluster in another phase of a switch to TLS. */
    public KnownCluster during(TlsSwitch change) {
        return new KnownCluster(
                document, applied.meaning(document, Optional.of(change)), clusterDirectory, applied, bases, seen);
    }

    /** The same cluster, whose hosts show the phase of {@code change} instead of the recorded one. */
    public KnownCluster foundIn(TlsSwitch change) {
        return new KnownCluster(
                document,
                applied.meaning(document, Optional.of(change)),
                clusterDirectory,
                applied.during(change),
                bases,
                seen);
    }

    /** The same cluster after a switch to TLS. */
    public KnownCluster switched() {
        return new KnownCluster(
                document, applied.meaning(document, Optional.empty()), clusterDirectory, applied, bases, seen);
    }

    /**
     * For rebuilding {@code member} in the middle of a change: it gets back the options that it had. Its version, addresses and ports
     * are those of the target, because the other members may already depend on them.
     */
    public KnownCluster withOptionsOf(String member) {
        Optional<ClusterDocument> own = applied.of(member)
                .filter(file -> file.spec().member(member).isPresent())
                .filter(file -> file.spec().etcd().version().equals(spec.etcd().version()));
        if (applied.isUniform() || own.isEmpty()) {
            return this;
        }
        String text = new FileEdits(
                        applied.inForce().orElse(document).text(), own.get().text())
                .madeIn(document.text(), SettingPath::isTuning);
        ClusterDocument rebuilt = ClusterDocument.parse(document.file(), text);
        return rebuilt.faults().isEmpty()
                ? new KnownCluster(rebuilt, applied.inPhase(rebuilt), clusterDirectory, applied, List.of(text), seen)
                : this;
    }

    /** The cluster as all its hosts matched it last; empty if that is not known, or if it has not been created yet. */
    public Optional<ClusterSpec> lastComplete() {
        return isNew() ? Optional.empty() : applied.complete().map(applied::inPhase);
    }

    /**
     * The cluster with {@code change} made to its file, but only in memory. {@code OperationContext.updateFile} or
     * {@link #keep} writes the file.
     *
     * @throws OperatorException if the change makes the file invalid
     */
    public KnownCluster with(UnaryOperator<ClusterText> change) {
        return with(change, this::invalidChange);
    }

    /** @param refusal makes the error from the faults of the changed file, of which there is at least one */
    public KnownCluster with(UnaryOperator<ClusterText> change, Function<List<Finding>, OperatorException> refusal) {
        String text = change.apply(new ClusterText(document.text())).text();
        ClusterDocument changed = ClusterDocument.parse(document.file(), text);
        if (!changed.faults().isEmpty()) {
            throw refusal.apply(changed.faults());
        }
        List<String> earlier = Stream.concat(seen.stream(), Stream.of(document.text()))
                .distinct()
                .toList();
        return new KnownCluster(changed, applied.inPhase(changed), clusterDirectory, applied, bases, earlier);
    }

    private OperatorException invalidChange(List<Finding> faults) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "this command would make the cluster file of %s invalid:".formatted(name())
                        + faults.stream().map(fault -> "\n  " + fault.text()).collect(Collectors.joining()),
                "check the arguments of the command");
    }

    public String name() {
        return spec.name();
    }

    /** The members on their hosts. {@code hosts} returns the host of a member. */
    public List<NodeLayout> layouts(Function<NodeSpec, Host> hosts) {
        JoinedMembers joined = JoinedMembers.of(clusterDirectory);
        Optional<ClusterSpec> complete = lastComplete();
        return spec.members().stream()
                .map(member -> layout(member, hosts.apply(member), joined, complete))
                .toList();
    }

    private NodeLayout layout(NodeSpec member, Host host, JoinedMembers joined, Optional<ClusterSpec> complete) {
        Optional<Node> former = Optional.ofNullable(applied.switched().get(member.name()))
                .map(applied::inPhase)
                .flatMap(moved -> formerNode(moved, member, host))
                .filter(moved ->
                        new MemberMove(moved, formerNode(spec, member, host).orElseThrow()).isNeeded())
                .or(() -> complete.flatMap(before -> formerNode(before, member, host)))
                .filter(old -> joined.has(member.name()) || joined.has(old.name()));
        boolean known = former.isPresent() || joined.has(member.name());
        State state = known || joined.names().isEmpty() ? State.NEW : State.EXISTING;
        return new NodeLayout(spec, member, host, state, known)
                .after(former)
                .withUnverified(unverified(member))
                .withAdopted(clusterDirectory.isAdopted());
    }

    private Optional<Node> formerNode(ClusterSpec before, NodeSpec member, Host host) {
        return former(before, member).map(old -> new NodeLayout(before, old, host, State.NEW, true).node());
    }

    /** Empty also if adoption has inspected {@code member}, so that a difference there is a correction and no guess. */
    public Optional<ClusterSpec> unverified(NodeSpec member) {
        return unverified().filter(_ -> !clusterDirectory.wasRead(member.address()));
    }

    /** The cluster as adoption described it; empty if that is known to match all hosts. */
    public Optional<ClusterSpec> unverified() {
        if (!clusterDirectory.isAdopted()
                || !MemberRuntime.of(spec).installation().installsOnHosts()
                || clusterDirectory.has(StateFile.ADOPTION_VERIFIED)) {
            return Optional.empty();
        }
        return lastComplete().or(() -> Optional.of(spec));
    }

    /**
     * What {@code member} was in the {@code applied} file. It is renamed if it has the address of a member whose name is gone.
     * Processes of this machine are not renamed, as their directories have their names.
     */
    private Optional<NodeSpec> former(ClusterSpec applied, NodeSpec member) {
        return applied.member(member.name())
                .or(() -> applied.members().stream()
                        .filter(old -> old.address().equals(member.address())
                                && spec.member(old.name()).isEmpty())
                        .filter(_ -> MemberRuntime.of(spec).site().hasSshHosts())
                        .findFirst());
    }

    /** Whether a member has another address than when the hosts matched the file last. */
    public boolean hasNewAddresses() {
        return lastComplete().stream()
                .flatMap(applied -> applied.members().stream())
                .anyMatch(before -> spec.member(before.name())
                        .filter(now -> !now.address().equals(before.address()))
                        .isPresent());
    }

    /**
     * The switch to TLS that is unfinished, or that the file asks for.
     *
     * @throws OperatorException if the file changes TLS in a way that would cut a restarted member off from the others or from
     *     its clients
     */
    public Optional<TlsSwitch> tlsSwitch() {
        Modes wanted = Modes.of(document.spec());
        Optional<TlsSwitch> underWay = spec.tls().underWay();
        if (underWay.isPresent()
                && !underWay.get().to().equals(wanted)
                && !underWay.get().canReturnTo(wanted)) {
            Modes to = underWay.get().to();
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "configuration.tls of %s cannot be changed in this way while TLS is being turned on"
                            .formatted(spec.name()),
                    ("set clients to %s and peers to %s in %s, and run 'cluster up'. 'status' shows whether the switch"
                                    + " can still be abandoned")
                            .formatted(to.clients().word(), to.peers().word(), document.file()));
        }
        Optional<ClusterSpec> complete = lastComplete();
        Optional<TlsSwitch> change =
                underWay.or(() -> complete.flatMap(before -> TlsSwitch.between(Modes.of(before), wanted)));
        if (change.filter(TlsSwitch::ofPeers).isEmpty()
                && complete.filter(before -> ClusterAuthority.of(before).size()
                                != ClusterAuthority.of(spec).size())
                        .isPresent()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "certificates.peer-authority of %s cannot be added or removed one member at a time"
                            .formatted(spec.name()),
                    onlyWithOutage());
        }
        if (change.isEmpty() && changesTls()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "TLS of %s cannot be turned off or changed to another mode one member at a time"
                            .formatted(spec.name()),
                    onlyWithOutage());
        }
        return change;
    }

    /**
     * During a switch to TLS, an operation works with the settings of its present phase.
     *
     * @throws OperatorException if the TLS mode of a port is to change: a restarted member would be cut off from the others or from this machine
     */
    public void requireSameTls() {
        if (!isSwitchingToTls() && tlsSwitch().isPresent()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the cluster file of %s turns TLS on, and this command cannot do that one member at a time"
                            .formatted(spec.name()),
                    "run 'cluster up' first, or undo the change in " + document.file());
        }
    }

    /** Whether a switch to TLS has begun and not ended. {@link #spec} then describes its present phase. */
    public boolean isSwitchingToTls() {
        return spec.tls().underWay().isPresent();
    }

    private String onlyWithOutage() {
        return ("undo the change in %s; or, if an outage is acceptable, stop the clients, run 'snapshot"
                        + " save FILE', then 'recover restore FILE'")
                .formatted(document.file());
    }

    /** Whether a port has another TLS mode than when the hosts matched the file last, or is getting one. */
    public boolean changesTls() {
        return isSwitchingToTls()
                || lastComplete()
                        .map(ClusterSpec::tls)
                        .filter(before -> before.clients() != spec.tls().clients()
                                || before.peers() != spec.tls().peers())
                        .isPresent();
    }

    /** Whether the cluster has not been created yet: no member is on record as joined. */
    public boolean isNew() {
        return JoinedMembers.of(clusterDirectory).names().isEmpty();
    }

    /** Remarks on settings that work but should be written differently, one per line. */
    public List<String> remarks() {
        return document.remarks().stream()
                .map(remark -> document.file() + ":" + remark)
                .toList();
    }

    /**
     * Makes these settings the target of a change. Writes the file if it was changed in memory, and a copy under the cluster's name, so
     * that later commands need only the name.
     */
    public void keep() {
        if (isNew()) {
            recordApplied(); // what an earlier cluster with this name has left says nothing about this one
            writeFiles();
        } else {
            new AppliedJournal(clusterDirectory).retarget(document, this::writeFiles);
        }
        draft().rememberSource();
    }

    private void writeFiles() {
        draft().filesWith(document.text()).forEach((file, text) -> {
            if (!Files.exists(file) || !ClusterFile.read(file).text().equals(text)) {
                ClusterFile.write(file, text, true);
            }
        });
    }

    /** Records that all hosts match the file. From then on, the next file is compared with this one. */
    public void recordApplied() {
        new AppliedJournal(clusterDirectory).complete(document);
    }

    /** The cluster's certificates and keys on this machine. */
    public PkiStore pki(Clock clock) {
        return PkiStore.at(clusterDirectory.pki(), clock);
    }

    /**
     * Opens the key of the CA if certificates are to be issued with it, so that a wrong passphrase is found before any change.
     */
    public void unlockAuthority(PassphraseSource passphrases) {
        PkiStore pki = pki(Clock.systemUTC());
        for (ClusterAuthority authority : ClusterAuthority.of(spec)) {
            PkiStore store = authority.store(pki);
            if (authority.signsHere(pki) && !store.missing(authority.requests()).isEmpty()) {
                store.authority(passphrases);
            }
        }
    }

    /** Returns {@code names}, which must all be members, or all members if {@code names} is empty. */
    public Set<String> members(List<String> names) {
        List<NodeSpec> chosen = names.isEmpty()
                ? spec.members()
                : names.stream().map(this::member).toList();
        return chosen.stream().map(NodeSpec::name).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** @throws OperatorException if the cluster file has no such member */
    public NodeSpec member(String member) {
        return spec.member(member)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s has no member named \"%s\"".formatted(spec.name(), member),
                        JoinedMembers.of(clusterDirectory).has(member) ? onRecord(member) : members()));
    }

    private String onRecord(String member) {
        return "%s is a former member: add it to %s again, so that Quorate knows its address"
                .formatted(member, document.file());
    }

    private String members() {
        return "specify one of these members: "
                + spec.members().stream().map(NodeSpec::name).collect(Collectors.joining(", "));
    }
}
