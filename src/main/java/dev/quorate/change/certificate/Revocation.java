package dev.quorate.change.certificate;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.RevocationList;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitCredentials;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.SafeDefaults;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Makes the members refuse certificates of one CA: merges the lists of this machine and the hosts, installs the result, and tests
 * each port. The store calls a revocation pending until all members have passed that test. No member is restarted.
 */
public final class Revocation {

    private static final String WRITE = "write revocation list";

    /**
     * @param names of the certificates to revoke, by serial; empty to install only what is revoked already
     * @param logins certificate files that the console uses, besides that of the cluster
     */
    public record Request(
            Map<String, String> names,
            RevocationReason reason,
            Duration validity,
            List<Path> logins,
            PassphraseSource passphrases) {}

    private record Written(byte[] list, RevocationPort.Signer signer) {}

    private final OperationContext cluster;
    private final ClusterAuthority authority;
    private final Request request;
    private final PkiStore store;
    private final StoreRevocations revocations;
    private final Set<String> checked = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Written written;

    public Revocation(OperationContext cluster, ClusterAuthority authority, Request request) {
        this.cluster = cluster;
        this.authority = authority;
        this.request = request;
        this.store = authority.store(cluster.pki());
        this.revocations = new StoreRevocations(store);
    }

    /** Whether all ports that trust {@code authority} are configured with a list. */
    public static boolean isEnabled(ClusterAuthority authority) {
        ClusterSpec spec = authority.spec();
        return authority.isTrusted()
                && reads(spec, Setting.CLIENT_CRL_FILE, spec.tls().clients(), !authority.isOnlyForPeers())
                && reads(spec, Setting.PEER_CRL_FILE, spec.tls().peers(), authority.signs(CertificateProfile.PEER));
    }

    /** Whether at least the port that {@code authority} is mainly for is configured with a list. */
    public static boolean isRead(ClusterAuthority authority) {
        ClusterSpec spec = authority.spec();
        return isEnabled(authority)
                || (!authority.isOnlyForPeers()
                        && spec.tls().clients() == TlsMode.MUTUAL
                        && reads(spec, Setting.CLIENT_CRL_FILE, TlsMode.MUTUAL, true));
    }

    private static boolean reads(ClusterSpec spec, Setting option, TlsMode mode, boolean trusts) {
        return !trusts
                || mode != TlsMode.MUTUAL
                || spec.members().stream()
                        .allMatch(member -> new MemberSettings(spec)
                                .of(member, MemberSettings.State.EXISTING)
                                .get(option)
                                .isPresent());
    }

    /** What makes the members of {@code authority} refuse the pending revocations, as an imperative. */
    public static String wayToComplete(ClusterAuthority authority) {
        return UsableHints.of(authority.spec())
                .in(
                        isEnabled(authority)
                                ? "run 'pki crl'"
                                : "run '%s', then 'pki crl'".formatted(commandToEnable(authority.spec())));
    }

    private static String commandToEnable(ClusterSpec spec) {
        SafeDefaults defaults = new SafeDefaults(spec);
        return defaults.command(defaults.revocationLists());
    }

    /** @throws OperatorException if the settings of the members or the store rule it out; asks no host */
    public void requirePossible() {
        if (allPorts().isEmpty() || (isForClient() && cluster.spec().tls().clients() != TlsMode.MUTUAL)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s does not ask for certificates, so a revocation would keep nobody out".formatted(cluster.name()),
                    "set tls.clients and tls.peers to mutual in the cluster file, and run 'cluster up'");
        }
        if (!authority.signsHere(cluster.pki())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the key of the %s is not on this machine; nothing was revoked".formatted(authority.word()),
                    "run the command on the machine that has the key, or get the key and run '%s'"
                            .formatted(authority.importLine()));
        }
        for (RevocationPort port : allPorts()) {
            if (port.list().isEmpty()
                    && !barred(port).keySet().containsAll(request.names().keySet())) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s reads no revocation list, so it cannot refuse a certificate; nothing was revoked"
                                .formatted(port),
                        UsableHints.of(cluster.spec())
                                .in(Hint.fix("run '%s', which restarts the members one at a time"
                                                .formatted(commandToEnable(cluster.spec())))
                                        .thenRepeat()));
            }
        }
    }

    private boolean isForClient() {
        return request.names().values().stream()
                .flatMap(name -> store.find(name).stream())
                .anyMatch(each -> each.profile() == CertificateProfile.CLIENT);
    }

    /** The certificates that {@code port} refuses for their names, by serial. */
    private Map<String, Certificate> barred(RevocationPort port) {
        Map<String, Certificate> barred = new LinkedHashMap<>();
        store.certificates().stream()
                .map(IssuedCertificate::certificate)
                .filter(certificate -> port.forPeers() && !port.rule().admits(certificate))
                .forEach(certificate -> barred.put(certificate.serialText(), certificate));
        return barred;
    }

    private List<RevocationPort> allPorts() {
        return OperationContext.current(cluster.all()).stream()
                .flatMap(member -> RevocationPort.of(member, authority).stream())
                .toList();
    }

    public List<Stage> stages() {
        Step confirm = new StoreStep(
                "record revocations",
                authority.target(),
                "record that all members refuse the certificates",
                () -> written != null
                        && Collections.disjoint(tested(), revocations.pending().keySet()),
                this::confirm);
        return List.of(
                Stage.of(new Write()),
                Stage.parallel(cluster.current(), Install::new),
                Stage.parallel(cluster.current(), Check::new),
                Stage.of(confirm).onlyIf(reachesAll()));
    }

    boolean reachesAll() {
        return cluster.current().size()
                == OperationContext.current(cluster.all()).size();
    }

    private Set<String> tested() {
        Set<String> serials = new LinkedHashSet<>(request.names().keySet());
        if (isEnabled(authority)) {
            serials.addAll(revocations.pending().keySet());
        }
        return serials;
    }

    /** The certificates of a former member must not be renewed, as lint would advise. */
    private void confirm() {
        Set<String> tested = tested();
        store.retire(store.certificates().stream()
                .filter(each -> tested.contains(each.certificate().serialText()))
                .filter(each -> each.member()
                        .filter(member -> cluster.spec().member(member).isEmpty())
                        .isPresent())
                .toList());
        revocations.confirm(tested);
    }

    private List<Path> files(NodeLayout member) throws InterruptedException {
        List<Path> files = RevocationPort.of(member, authority).stream()
                .flatMap(port -> port.list().stream())
                .distinct()
                .toList();
        if (!member.runtime().isolation().filesOnHost(member.node(), files).containsAll(files)
                || files.stream().anyMatch(file -> !file.isAbsolute() || UnitCredentials.include(file))) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "%s does not read its revocation list from a file on its host, so Quorate cannot replace it"
                            .formatted(member.name()),
                    "write the list with 'pki revoke NAME --directory %s', and install it yourself"
                            .formatted(store.directory()));
        }
        return files;
    }

    private List<RevocationList.Entry> onHosts() throws InterruptedException {
        return ParallelWork.onHosts(cluster.current(), this::onHost).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<RevocationList.Entry> onHost(NodeLayout member) throws InterruptedException {
        List<RevocationList.Entry> entries = new ArrayList<>();
        for (Path file : files(member)) {
            Optional<PresentFile> found = member.host().files().present(file);
            if (found.isPresent()) {
                entries.addAll(
                        RevocationList.parse(found.get().content())
                                .orElseThrow(
                                        () -> OperatorException.of(
                                                ExitCode.INVALID_INPUT,
                                                "%s on %s is not a revocation list, so it is not known what it has revoked"
                                                        .formatted(file, member.name()),
                                                "restore that file, or move it aside to use the lists of the other hosts and this machine")));
            }
        }
        return entries;
    }

    private final class Write implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel(WRITE, authority.target());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            if (written != null) {
                return StepState.done();
            }
            Set<String> listed = new HashSet<>(revocations.listed(onHosts()).keySet());
            listed.addAll(request.names().keySet());
            for (var use : new CertificateUsers(cluster, authority)
                    .bySerial(request.logins())
                    .entrySet()) {
                if (listed.contains(use.getKey())) {
                    return inUse(use.getKey(), use.getValue());
                }
            }
            return StepState.needed(
                    "the lists of the hosts are merged into it",
                    request.names().entrySet().stream()
                            .map(each -> "would revoke %s, serial %s".formatted(each.getValue(), each.getKey()))
                            .toList());
        }

        private StepState inUse(String serial, CertificateUsers.User user) {
            Optional<String> name = store.entries().stream()
                    .filter(entry -> entry.get("serial").equals(serial))
                    .map(entry -> entry.get("name"))
                    .findFirst();
            Hint next = request.names().containsKey(serial)
                    ? Hint.fix("run 'pki revoke %s --earlier'".formatted(name.orElse("NAME")))
                    : Hint.AGAIN;
            return StepState.blocked(
                    "%s uses the certificate %s, and would be locked out; nothing was changed"
                            .formatted(user.name(), name.orElse("with the serial " + serial)),
                    user.replaceable()
                            ? Hint.fix("run 'pki renew %s --new-key --install'".formatted(name.orElse("--all")))
                                    .plus(", then ", next)
                            : Hint.fix(
                                            "connect with another certificate ('cluster adopt --update' renews one that was copied from a member)")
                                    .thenRepeat());
        }

        @Override
        public void apply() throws InterruptedException {
            CertificateAuthority signer = store.authority(request.passphrases());
            List<RevocationList.Entry> onHosts = onHosts();
            revocations.record(request.names(), request.reason());
            written = new Written(
                    revocations.write(signer, onHosts, request.validity()),
                    new RevocationPort.Signer(signer, store.authorityChain().sent()));
        }
    }

    private final class Install implements Step {

        private final NodeLayout member;

        Install(NodeLayout member) {
            this.member = member;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("install revocation list", member.name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            List<Path> outdated = outdated();
            return outdated.isEmpty()
                    ? StepState.done()
                    : StepState.needed(
                            "there is a new list",
                            outdated.stream()
                                    .map(file -> Change.file(file, "is replaced"))
                                    .toList());
        }

        private List<Path> outdated() throws InterruptedException {
            Written wanted = written;
            List<Path> outdated = new ArrayList<>();
            for (Path file : files(member)) {
                Optional<PresentFile> found = member.host().files().present(file);
                if (wanted == null
                        || found.isEmpty()
                        || !Arrays.equals(found.get().content(), wanted.list())) {
                    outdated.add(file);
                }
            }
            return outdated;
        }

        @Override
        public void apply() throws InterruptedException {
            byte[] list = Objects.requireNonNull(written).list();
            for (Path file : outdated()) {
                if (member.adopted() && member.host().files().exists(file)) {
                    new AdoptedFile(member.host(), file).write(list);
                } else {
                    member.host().files().write(file, list, FileAccess.PUBLIC);
                }
            }
        }
    }

    private final class Check implements Step {

        private final NodeLayout member;

        Check(NodeLayout member) {
            this.member = member;
        }

        @Override
        public StepLabel label() {
            return new StepLabel("check revocation", member.name());
        }

        @Override
        public StepState inspect() {
            return checked.contains(member.name()) ? StepState.done() : StepState.needed("not checked yet");
        }

        @Override
        public void apply() {
            for (RevocationPort port : RevocationPort.of(member, authority)) {
                port.requireRefuses(
                        tested(),
                        barred(port),
                        Objects.requireNonNull(written).signer(),
                        cluster.tools().clients());
            }
            checked.add(member.name());
        }
    }
}
