package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.AlternativeName;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.ExtendedKeyUsage;
import dev.quorate.adapter.x509.MemberNames;
import dev.quorate.adapter.x509.foreign.RequestFile;
import dev.quorate.adapter.x509.foreign.SigningPolicy;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.pki.IssueMode;
import dev.quorate.model.pki.PkiPlan;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterAuthority;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The certificates that a command asks for: one by its name, or all of a cluster, given by a mode and its members. */
final class CertificateRequests {

    private final Values values;
    private final Optional<SigningPolicy.Profile> policy;
    private final Optional<RequestFile> file;
    private final Optional<PkiPlan> ofFile;
    private final Templates templates;
    private final Optional<ClusterAuthority> authority;

    /** @param cluster the cluster file, if there is one */
    CertificateRequests(Values values, PkiStore store, Optional<RequestFile> file, Optional<ClusterSpec> cluster) {
        this.values = values;
        this.file = file;
        this.authority = cluster.map(ClusterAuthority::ofClients);
        this.policy = policy(store);
        this.ofFile = cluster.map(spec -> new ClusterCertificates(spec).plan());
        this.templates = new Templates(
                values, file, policy, ofFile.map(PkiPlan::templates).orElse(Map.of()));
    }

    /** Whether a cluster file says what to issue. */
    boolean isPlannedByFile() {
        return ofFile.isPresent();
    }

    private Optional<SigningPolicy.Profile> policy(PkiStore store) {
        Optional<String> profile = values.get(IssueFlags.PROFILE);
        Path kept = store.directory().resolve(PkiStore.POLICY);
        Optional<Path> policyFile =
                values.get(IssueFlags.POLICY).or(() -> Optional.of(kept).filter(Files::exists));
        if (profile.isEmpty() || policyFile.isEmpty()) {
            return Optional.empty();
        }
        SigningPolicy read = SigningPolicy.read(policyFile.get());
        boolean ours = PkiValues.role(profile.get()).isPresent() && !values.given(IssueFlags.POLICY);
        if (ours && !read.profiles().containsKey(profile.get())) {
            return Optional.empty();
        }
        return Optional.of(read.require(profile.get()));
    }

    /**
     * A single certificate. It is taken from the cluster file if that has one of this name and the command sets neither
     * profile nor names.
     */
    CertificateRequest one(String name) {
        CertificateRequest request = values.get(IssueFlags.GATEWAY) ? GatewayCertificate.of(find(name)) : find(name);
        if (!isSignedHere(request.profile())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    name + " is a peer certificate, and this cluster has a separate CA for peers",
                    "run 'cluster up' to issue the members' peer certificates; to issue an extra one, use"
                            + " --directory with the cluster's pki/peer directory");
        }
        return request;
    }

    private CertificateRequest find(String name) {
        if (!values.given(IssueFlags.PROFILE) && !values.given(IssueFlags.NAMES) && ofFile.isPresent()) {
            Optional<CertificateRequest> planned = planOf(Optional.empty()).requests().stream()
                    .filter(request -> request.name().equals(name))
                    .findFirst();
            if (planned.isPresent()) {
                return planned.get();
            }
        }
        CertificateProfile profile = profile();
        List<AlternativeName> names = new ArrayList<>(values.get(IssueFlags.NAMES));
        if (names.isEmpty()) {
            file.ifPresent(each -> names.addAll(each.names()));
        }
        return templates.of(profile).request(name, profile, names);
    }

    /** The profile that the command gives. The usages decide for a profile that only the signing policy has. */
    private CertificateProfile profile() {
        Optional<CertificateProfile> role = values.get(IssueFlags.PROFILE).flatMap(PkiValues::role);
        if (role.isPresent()) {
            return role.get();
        }
        if (policy.isPresent()) {
            boolean serves = policy.get().usages().extended().contains(ExtendedKeyUsage.SERVER_AUTH);
            return serves ? CertificateProfile.COMBINED : CertificateProfile.CLIENT;
        }
        if (values.get(IssueFlags.GATEWAY) && !values.given(IssueFlags.PROFILE)) {
            return CertificateProfile.CLIENT;
        }
        throw OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                values.get(IssueFlags.PROFILE)
                        .map(word -> "profile \"" + word + "\" does not exist")
                        .orElse("no profile specified"),
                "use --profile server, peer, client or combined, or import a signing policy that defines"
                        + " the profile");
    }

    /** All certificates of a cluster, or only client certificates if the command gives only {@code --client}. */
    List<CertificateRequest> plan(Optional<String> sharedName) {
        boolean clientsAlone = !values.given(IssueFlags.MODE) && !values.given(IssueFlags.MEMBERS);
        if (clientsAlone && values.given(IssueFlags.CLIENTS)) {
            return new PkiPlan(
                            IssueMode.COMBINED,
                            "",
                            List.of(),
                            List.of(),
                            List.of(),
                            values.get(IssueFlags.CLIENTS),
                            templates.all())
                    .requests();
        }
        return planOf(sharedName).requests().stream()
                .filter(request -> isSignedHere(request.profile()))
                .toList();
    }

    /** False for peer certificates if the cluster has a separate CA for them. */
    private boolean isSignedHere(CertificateProfile profile) {
        return authority.map(signer -> signer.signs(profile)).orElse(true);
    }

    private PkiPlan planOf(Optional<String> sharedName) {
        IssueMode mode =
                values.get(IssueFlags.MODE).or(() -> ofFile.map(PkiPlan::mode)).orElse(IssueMode.PER_MEMBER);
        return new PkiPlan(
                mode,
                sharedName.or(() -> ofFile.map(PkiPlan::sharedName)).orElseGet(() -> sharedName(mode)),
                members(),
                given(IssueFlags.LOOPBACK, PkiPlan::loopback, PkiPlan.LOOPBACK),
                given(IssueFlags.EXTRA, PkiPlan::extra, List.of()),
                given(IssueFlags.CLIENTS, PkiPlan::clients, List.of()),
                templates.all());
    }

    private static String sharedName(IssueMode mode) {
        return mode == IssueMode.CLUSTER_SERVER ? "server" : "etcd";
    }

    private List<MemberNames> members() {
        List<MemberNames> members = given(IssueFlags.MEMBERS, PkiPlan::members, List.of());
        if (members.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--mode requires a list of members",
                    "add --member etcd1=10.0.0.1,etcd1.example.com for each member, or specify a cluster file"
                            + " with --file");
        }
        return members;
    }

    /** The value of the flag, else that of the cluster file, else the default. */
    private <T> List<T> given(Flag<List<T>> flag, Function<PkiPlan, List<T>> inFile, List<T> standard) {
        return values.given(flag) ? values.get(flag) : ofFile.map(inFile).orElse(standard);
    }

    List<String> mistakes() {
        return file.map(RequestFile::mistakes).orElse(List.of());
    }
}
