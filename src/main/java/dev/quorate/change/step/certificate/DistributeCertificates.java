package dev.quorate.change.step.certificate;

import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.NewFile;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.CheckAdoption;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.files.Sha256;
import dev.quorate.change.step.host.AccessDifference;
import dev.quorate.change.step.host.OperatorFiles;
import dev.quorate.change.step.host.PresentFiles;
import dev.quorate.change.step.host.UnlessAllocated;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.NodeDirectory;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the certificates and keys of a member to its host, but none of other members. A preview also lists files that an
 * earlier step will issue again, such as a shared certificate when a member is added.
 */
public final class DistributeCertificates extends InformedStep<PresentFiles> {

    public static final String TITLE = "distribute certificates";

    private final Host host;
    private final Optional<HostCertificates> member;
    private volatile List<NodeFile> files;
    private volatile List<String> notes = List.of();
    private final Supplier<Set<Path>> awaited;

    private final List<NodeLayout> members;
    private volatile boolean exposed;
    private volatile Optional<NewerFiles> newer = Optional.empty();

    public DistributeCertificates(Host host, List<NodeFile> files) {
        this(host, files, Set::of);
    }

    /** @param awaited the files on the operator's machine that are still to be issued, or issued again */
    public DistributeCertificates(Host host, List<NodeFile> files, Supplier<Set<Path>> awaited) {
        this(host, files, awaited, Optional.empty(), List.of());
    }

    /** Leaves out the certificates that the host keeps. */
    public DistributeCertificates(HostCertificates member, Supplier<Set<Path>> awaited) {
        this(member, awaited, List.of());
    }

    /** @param members the members that can show which CA the cluster uses; none if the operator has asked to replace certificates */
    public DistributeCertificates(HostCertificates member, Supplier<Set<Path>> awaited, List<NodeLayout> members) {
        this(member.layout().host(), member.files(), awaited, Optional.of(member), members);
    }

    private DistributeCertificates(
            Host host,
            List<NodeFile> files,
            Supplier<Set<Path>> awaited,
            Optional<HostCertificates> member,
            List<NodeLayout> members) {
        this.members = List.copyOf(members);
        this.member = member;
        this.host = host;
        this.files = List.copyOf(files);
        this.awaited = awaited;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, host.name());
    }

    @Override
    protected PresentFiles find() throws InterruptedException {
        if (member.isEmpty()) {
            return PresentFiles.of(host, files.stream().map(NodeFile::target).toList());
        }
        PresentFiles present = member.get().present();
        NewerFiles found = NewerFiles.of(member.get(), present, awaited.get());
        newer = Optional.of(found);
        files = member.get().wanted(found);
        return present;
    }

    @Override
    protected StepState judge(PresentFiles present) throws InterruptedException {
        if (member.isPresent()
                && new CheckAdoption(member.get().layout()).inspect() instanceof StepState.Blocked blocked) {
            return blocked;
        }
        Optional<StepState.Blocked> harm = harm(present);
        if (harm.isPresent()) {
            return harm.get();
        }
        if (!files.stream().allMatch(file -> Files.exists(file.source()))) {
            return unwritable(files)
                    .orElse(StepState.unknownUntil(
                            IssueCertificates.TITLE, "a certificate is missing on this machine", texts(files)));
        }
        Set<Path> issued = awaited.get();
        List<NodeFile> missing = missing(present);
        List<NodeFile> different = files.stream()
                .filter(file -> issued.contains(file.source()) || missing.contains(file))
                .toList();
        List<NodeFile> kept = keptWithWrongAccess(present);
        exposed = Stream.concat(different.stream(), kept.stream()).anyMatch(file -> isExposed(file, present));
        if (different.isEmpty() && kept.isEmpty()) {
            return StepState.done("", newer.map(NewerFiles::warnings).orElse(List.of()));
        }
        Optional<StepState> refusal = unwritable(different);
        return refusal.isPresent() ? refusal.get() : replacing(different, present, issued);
    }

    @Override
    public Optional<StepState.Blocked> missingInput() {
        return files.stream()
                .map(NodeFile::source)
                .filter(file -> !Files.exists(file))
                .findFirst()
                .map(file -> new StepState.Blocked(
                        file + " does not exist on this machine",
                        "copy that file from the machine that has issued the certificates"));
    }

    /** Why the files of this machine would lock out clients, or bring back what was retired. */
    private Optional<StepState.Blocked> harm(PresentFiles present) throws InterruptedException {
        Optional<StepState.Blocked> outdated = newer.flatMap(NewerFiles::refusal);
        return outdated.isPresent() || member.isEmpty()
                ? outdated
                : new AuthorityChange(member.get()).refusal(otherAuthorities(present), members);
    }

    private List<NodeFile> keptWithWrongAccess(PresentFiles present) {
        return member.stream()
                .flatMap(own -> own.files().stream())
                .filter(file -> !files.contains(file) && present.exists(file.target()) && !isForeign(file, present))
                .filter(file -> !file.access()
                        .heldBy(Objects.requireNonNull(present.facts().get(file.target()))))
                .toList();
    }

    /** The files of an adopted member can be anywhere. A certificate must not be replaced without its key. */
    private Optional<StepState> unwritable(List<NodeFile> written) throws InterruptedException {
        if (member.filter(own -> own.layout().adopted()).isEmpty()) {
            return Optional.empty();
        }
        for (NodeFile file : written) {
            if (UnitCredentials.include(file.target())) {
                return Optional.of(StepState.blocked(
                        "Quorate cannot replace " + file.target() + ", because systemd provides it as a credential",
                        "give etcd the path of the file itself, in the unit and in the cluster file"));
            }
            if (new HostQueries(host).isReadOnly(file.target())) {
                return Optional.of(StepState.blocked(
                        file.target() + " must be written, but its directory is read-only",
                        "make the directory writable"));
            }
        }
        return Optional.empty();
    }

    /** The CA files that would lose the valid CA that they have now. */
    private List<NodeFile> otherAuthorities(PresentFiles present) throws InterruptedException {
        List<NodeFile> changed = files.stream()
                .filter(file -> present.exists(file.target()))
                .filter(file -> !Files.exists(file.source())
                        || !present.has(file.target(), Sha256.of(OperatorFiles.read(file.source()))))
                .toList();
        return member.isPresent() && !changed.isEmpty() ? new AuthorityChange(member.get()).among(changed) : List.of();
    }

    /** The changes, with the other services that use the replaced files. */
    private StepState replacing(List<NodeFile> different, PresentFiles present, Set<Path> issued)
            throws InterruptedException {
        List<Change> changes = new ArrayList<>(differences(different, present));
        keptWithWrongAccess(present)
                .forEach(file -> changes.add(Change.file(
                        file.target(), AccessDifference.of(present.facts().get(file.target()), file.access()))));
        if (member.isPresent()) {
            NodeLayout layout = member.get().layout();
            List<Path> replaced = different.stream()
                    .filter(file -> present.exists(file.target()))
                    .filter(file -> !present.has(file.target(), Sha256.of(OperatorFiles.read(file.source())))
                            || issued.contains(file.source()))
                    .map(NodeFile::target)
                    .toList();
            OtherUsers others = OtherUsers.of(layout.node(), replaced);
            // The other etcd would get certificates of a CA that its running peers do not trust.
            Optional<StepState.Blocked> refusal = others.only(new ClusterCertificates(layout.spec()).trusted())
                    .refusal(Hint.fix("give the other etcd its own copy of the CA, certificates and keys, restart it")
                            .thenRepeat());
            if (refusal.isPresent()) {
                return refusal.get();
            }
            changes.addAll(others.remarks());
        }
        return StepState.needed("certificates or keys are missing or different", changes);
    }

    /** Whether the file exists and belongs to an adopted member, so that it keeps its owner and mode. */
    private boolean isForeign(NodeFile file, PresentFiles present) {
        return member.filter(own -> own.layout().adopted()).isPresent() && present.exists(file.target());
    }

    @Override
    public boolean exposesSecrets() {
        return exposed;
    }

    private boolean isExposed(NodeFile file, PresentFiles present) {
        return !isForeign(file, present)
                && AccessDifference.exposed(present.facts().get(file.target()), file.access());
    }

    /** The changes: exposed files first, then keys. */
    private List<Change> differences(List<NodeFile> different, PresentFiles present) {
        return different.stream()
                .sorted(Comparator.comparing((NodeFile file) -> !isExposed(file, present))
                        .thenComparingInt(file -> file.access().mode()))
                .map(file -> isForeign(file, present)
                        ? new AdoptedFile(host, file.target()).replacement()
                        : Change.file(file.target(), difference(file, present)))
                .toList();
    }

    private static String difference(NodeFile file, PresentFiles present) {
        String sum = Sha256.of(OperatorFiles.read(file.source()));
        @Nullable FileFacts facts = present.facts().get(file.target());
        if (facts != null && file.access().heldBy(facts)) {
            return present.has(file.target(), sum)
                    ? "will be replaced by the newly issued file"
                    : "differs, and should have the content of " + file.source().getFileName();
        }
        boolean other = facts != null && !present.has(file.target(), sum);
        return AccessDifference.of(facts, file.access())
                + (other ? " with the content of " + file.source().getFileName() : "");
    }

    private static List<String> texts(List<NodeFile> files) {
        return files.stream()
                .map(file -> file.target() + " (" + file.access() + ")")
                .toList();
    }

    private List<NodeFile> missing(PresentFiles present) throws InterruptedException {
        List<NodeFile> missing = new ArrayList<>();
        for (NodeFile file : files) {
            byte[] content = OperatorFiles.read(file.source());
            boolean same = isForeign(file, present)
                    ? present.has(file.target(), Sha256.of(content)) || hasSameCertificates(file, content)
                    : present.has(file.target(), file.access(), Sha256.of(content));
            if (!same) {
                missing.add(file);
            }
        }
        return missing;
    }

    /** Another tool may have written the same certificates with comments or other line ends. Keys are never read. */
    private boolean hasSameCertificates(NodeFile file, byte[] content) throws InterruptedException {
        Optional<CertificateChain> wanted = PemFiles.chain(content);
        return wanted.isPresent() && wanted.equals(PemFiles.chain(host.files().read(file.target())));
    }

    @Override
    protected void change(PresentFiles present) throws InterruptedException {
        List<NewFile> own = new ArrayList<>();
        List<Path> written = new ArrayList<>();
        List<String> said = new ArrayList<>();
        List<NodeFile> otherAuthorities = otherAuthorities(present);
        otherAuthorities.forEach(file ->
                said.add("%s on %s had another CA. Clients that use that CA can no longer connect to this member"
                        .formatted(file.target(), host.name())));
        for (NodeFile file : missing(present)) {
            byte[] content = OperatorFiles.read(file.source());
            if (present.has(file.target(), Sha256.of(content))) {
                host.files().setAccess(file.target(), file.access());
                continue;
            }
            if (isForeign(file, present)) {
                said.add(new AdoptedFile(host, file.target()).write(content));
            } else if (!otherAuthorities.isEmpty() && present.exists(file.target())) {
                said.add(new AdoptedFile(host, file.target()).write(content));
                host.files().setAccess(file.target(), file.access());
            } else {
                own.add(new NewFile(file.target(), content, file.access()));
            }
            written.add(file.target());
        }
        if (member.isPresent() && !written.stream().allMatch(present::exists)) {
            prepareDirectories(member.get().layout(), written);
        }
        host.files().writeAll(own);
        for (NodeFile file : keptWithWrongAccess(present)) {
            host.files().setAccess(file.target(), file.access());
        }
        member.ifPresent(certificates -> said.addAll(certificates.adviceAfter(written)));
        notes = List.copyOf(said);
    }

    /** Not every plan prepares the hosts first: a replacement also gives certificates to the members that stay. */
    private static void prepareDirectories(NodeLayout layout, List<Path> files) throws InterruptedException {
        List<NodeDirectory> parents = layout.runtime().isolation().directories(layout).stream()
                .filter(directory -> files.stream().anyMatch(file -> file.startsWith(directory.path())))
                .toList();
        Step prepare = UnlessAllocated.directories(layout, parents);
        if (prepare.inspect() instanceof StepState.Needed) {
            prepare.apply();
        }
    }

    @Override
    public List<String> notes() {
        return notes;
    }
}
