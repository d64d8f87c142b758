package dev.quorate.change.certificate;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateChain;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.PassphraseSource;
import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.start.CertificatesInUse;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.ClusterAuthority;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Takes the certificates of a member that has left out of the store, so that they are never renewed, and revokes them. A host that is
 * lost still has their keys. The member is gone by now, so a revocation that fails is reported and stays pending.
 */
public final class RetireCertificates implements Step {

    private final OperationContext staying;
    private final ClusterAuthority authority;
    private final PkiStore store;
    private final String member;
    private final Set<String> names;
    private final Map<String, String> serials = new LinkedHashMap<>();
    private final PassphraseSource passphrases;
    private final List<String> warnings = new ArrayList<>();
    private volatile boolean applied;

    private RetireCertificates(
            OperationContext staying, ClusterAuthority authority, NodeLayout leaving, PassphraseSource passphrases) {
        this.staying = staying;
        this.authority = authority;
        this.store = authority.store(staying.pki());
        this.member = leaving.name();
        this.passphrases = passphrases;
        List<CertificateRequest> own = new ClusterAuthority(leaving.spec(), authority.scope())
                .requests().stream()
                        .filter(request -> request.special().member().equals(Optional.of(member)))
                        .toList();
        this.names = own.stream().map(CertificateRequest::name).collect(Collectors.toCollection(LinkedHashSet::new));
        for (CertificateRequest request : own) {
            new StoreRevocations(store)
                    .unexpired(request.name())
                    .forEach(serial -> serials.put(serial, request.name()));
            onHost(leaving, request).ifPresent(serial -> serials.put(serial, request.name()));
        }
    }

    /** Reads the host of {@code leaving}, whose certificates a colleague may have issued, before the plan clears it. */
    public static Stage of(OperationContext staying, NodeLayout leaving, PassphraseSource passphrases) {
        if (!staying.spec().tls().needsCertificates()
                || !MemberOwner.of(staying.spec()).allows(OwnerTask.REPLACE_CA)) {
            return Stage.NONE;
        }
        return Stage.oneByOne(
                ClusterAuthority.of(staying.spec()),
                authority -> new RetireCertificates(staying, authority, leaving, passphrases));
    }

    /** Only if the others can be read too, which shows that none of them has the same certificate. */
    private Optional<String> onHost(NodeLayout leaving, CertificateRequest request) {
        if (!Revocation.isEnabled(authority) || !revocation(Map.of()).reachesAll()) {
            return Optional.empty();
        }
        try {
            return new CertificatesInUse(leaving)
                    .chain(request.profile() == CertificateProfile.PEER ? Setting.PEER_CERT_FILE : Setting.CERT_FILE)
                    .map(CertificateChain::leaf)
                    .filter(certificate -> certificate.covers(leaving.member().address()))
                    .map(Certificate::serialText);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public StepLabel label() {
        return new StepLabel("retire certificates", member);
    }

    @Override
    public StepState inspect() {
        return applied ? StepState.done() : StepState.needed("the member leaves", names);
    }

    @Override
    public void apply() throws InterruptedException {
        Map<String, CertificateUsers.User> users = new CertificateUsers(staying, authority).bySerial(List.of());
        Map<String, String> unused = new LinkedHashMap<>(serials);
        unused.keySet().removeAll(users.keySet());
        new StoreRevocations(store).record(unused, RevocationReason.CESSATION_OF_OPERATION);
        store.retire(store.certificates().stream()
                .filter(each -> names.contains(each.name())
                        && !users.containsKey(each.certificate().serialText()))
                .toList());
        store.forgetInstallations(member);
        if (authority.isTrusted()) {
            reportKept(users);
            revoke(unused);
        }
        applied = true;
    }

    private void reportKept(Map<String, CertificateUsers.User> users) {
        serials.forEach((serial, name) -> Optional.ofNullable(users.get(serial))
                .ifPresent(user -> warnings.add("%s stays valid, because %s uses it".formatted(name, user.name()))));
        List<String> unknown =
                names.stream().filter(name -> !serials.containsValue(name)).toList();
        if (!unknown.isEmpty()) {
            warnings.add(
                    "not revoked, because this machine has no copy: %s. Use 'pki revoke' on the machine that issued them"
                            .formatted(String.join(", ", unknown)));
        }
    }

    private void revoke(Map<String, String> unused) throws InterruptedException {
        if (unused.isEmpty()) {
            return;
        }
        Optional<String> obstacle = tryToRevoke(revocation(unused));
        obstacle.ifPresent(why ->
                warnings.add("members may still accept the certificates of %s: %s. To revoke them, %s%s"
                        .formatted(
                                member,
                                why,
                                authority.signsHere(staying.pki())
                                        ? ""
                                        : "run '%s', and ".formatted(authority.importLine()),
                                Revocation.wayToComplete(authority))));
    }

    private Optional<String> tryToRevoke(Revocation revocation) throws InterruptedException {
        if (!Revocation.isEnabled(authority)) {
            return Optional.of("the cluster has no revocation list");
        }
        if (!authority.signsHere(staying.pki())) {
            return Optional.of("the CA key is not on this machine");
        }
        try {
            for (Step step : revocation.stages().stream()
                    .flatMap(stage -> stage.steps().stream())
                    .toList()) {
                StepState state = step.inspect();
                if (state instanceof StepState.Blocked blocked) {
                    return Optional.of(blocked.reason());
                }
                if (state instanceof StepState.Needed) {
                    step.apply();
                }
            }
        } catch (OperatorException e) {
            return Optional.of(e.failure().what());
        }
        return revocation.reachesAll() ? Optional.empty() : Optional.of("not all hosts could be reached");
    }

    private Revocation revocation(Map<String, String> revoked) {
        return new Revocation(
                staying,
                authority,
                new Revocation.Request(
                        revoked,
                        RevocationReason.CESSATION_OF_OPERATION,
                        StoreRevocations.LIST_VALIDITY,
                        List.of(),
                        passphrases));
    }

    @Override
    public List<String> notes() {
        return warnings.stream().map(warning -> "warning: " + warning).toList();
    }
}
