package dev.quorate.change.step.certificate;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.cluster.node.NodeFile;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.AuthorityRotation;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares a CA file on a host with the one from this machine, if they have a CA in common. Only a rotation removes a CA from such a file:
 * a colleague may have added it, and issued certificates with it.
 *
 * @param present the valid CAs on the host
 * @param wanted the valid CAs in the file of this machine
 */
record TrustedAuthorities(HostCertificates member, NodeFile file, List<Certificate> present, List<Certificate> wanted) {

    static TrustedAuthorities read(HostCertificates member, NodeFile file) throws InterruptedException {
        Instant now = Clock.systemUTC().instant();
        return new TrustedAuthorities(
                member,
                file,
                AuthorityChange.validAt(member.layout().host(), file.target()).stream()
                        .filter(Certificate::isAuthority)
                        .toList(),
                AuthorityChange.stored(file).stream()
                        .filter(each -> each.validity().holdsAt(now))
                        .toList());
    }

    /** Whether the host's file stays, because it has all CAs of this machine, and also other or renewed ones, or another order. */
    boolean isKept() {
        return !wanted.isEmpty()
                && !present.equals(wanted)
                && wanted.stream()
                        .allMatch(own -> present.stream().anyMatch(found -> found.equals(own) || renews(found, own)))
                && absentHere().noneMatch(rotation()::retires);
    }

    /** What the operator is told about a file that {@link #isKept}. */
    Optional<String> warning() {
        return unknown().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "%s is kept, because it also contains %s. New members get only the CAs of this machine. To add that CA here, %s"
                                .formatted(file.target(), subjects(), toImport()));
    }

    /** Why the file of this machine must not be installed. {@link AuthorityChange} judges files that have no CA in common. */
    Optional<StepState.Blocked> refusal() {
        if (rotation().hasEndedElsewhere(present)) {
            return Optional.of(new StepState.Blocked(
                    "%s no longer contains the old CA, so the CA rotation was continued on another machine"
                            .formatted(file.target()),
                    "replace %s with a copy from that machine"
                            .formatted(member.store().directory())));
        }
        if (isKept() || unknown().isEmpty() || !AuthorityChange.areRelated(present, wanted)) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "%s also contains %s, which this machine does not have, and removing it would lock out its clients"
                        .formatted(file.target(), subjects()),
                "if no client needs that CA, delete it from that file on every host; otherwise, " + toImport()));
    }

    private String toImport() {
        return "put all CAs into one file on this machine, and run 'pki import FILE KEY' with the key of your CA";
    }

    private String subjects() {
        return unknown().stream().map(each -> each.subject().toString()).collect(Collectors.joining(" and "));
    }

    private List<Certificate> unknown() {
        return absentHere().filter(found -> !rotation().retires(found)).toList();
    }

    private Stream<Certificate> absentHere() {
        return present.stream().filter(found -> wanted.stream().noneMatch(own -> isSame(found, own)));
    }

    private AuthorityRotation rotation() {
        return new AuthorityRotation(member.store(), Clock.systemUTC());
    }

    private static boolean renews(Certificate found, Certificate own) {
        return isSame(found, own)
                && found.validity().notAfter().isAfter(own.validity().notAfter());
    }

    private static boolean isSame(Certificate one, Certificate other) {
        return one.subject().equals(other.subject()) && one.isOf(other.x509().getPublicKey());
    }
}
