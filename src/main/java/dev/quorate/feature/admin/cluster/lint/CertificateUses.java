package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Distribution;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.CertificatesSpec;
import dev.quorate.model.spec.ClusterCertificates;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.time.Duration;
import java.util.stream.Stream;

/** Checks key usage, validity and revocation URLs of certificates, and who can use the client keys. */
final class CertificateUses implements Check<ClusterSpec> {

    private static final Duration LONG = Duration.ofDays(825);
    private static final EtcdVersion ANY_NAME_OF_ITS_OWN = new EtcdVersion(3, 4, 0);

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        CertificatesSpec certificates = spec.certificates();
        mode(spec, findings);
        for (CertificateRequest request : new ClusterCertificates(spec).plan().requests()) {
            usages(request, findings);
            validity(request, certificates.authority().request().validity(), findings);
            distribution(path(request.profile()), request.special().distribution(), findings);
        }
        distribution(
                "certificates.authority", certificates.authority().request().distribution(), findings);
        if (!certificates.authority().request().names().isEmpty()) {
            findings.note("certificates.authority.names", "a CA's certificate needs no names", "leave them out");
        }
        clients(spec, findings);
    }

    private static String path(CertificateProfile profile) {
        return "certificates." + profile.word();
    }

    private static void mode(ClusterSpec spec, Findings findings) {
        String path = "certificates.mode";
        switch (spec.certificates().mode()) {
            case ONE_FOR_ALL, SHARED_PAIR ->
                findings.warning(
                        path,
                        "all members share one key: if it is stolen from one host, all are affected, and no member can"
                                + " be revoked alone",
                        "choose per-member or combined");
            case CLUSTER_SERVER ->
                findings.warning(
                        path,
                        "all members share the server's key: anyone who has it can pose as any of them to clients",
                        "choose per-member");
            case SHARED_NAMES -> {
                if (spec.etcd().version().atLeast(ANY_NAME_OF_ITS_OWN)) {
                    findings.note(
                            path,
                            "only clients before etcd 3.4 need the names of all members in each certificate; "
                                    + "with them, every new member means new certificates for all",
                            "choose combined");
                }
            }
            case PER_MEMBER, COMBINED -> {
                // Nothing to report.
            }
        }
    }

    private static void usages(CertificateRequest request, Findings findings) {
        String path = path(request.profile()) + ".extended-key-usages";
        boolean serves = request.usages().serves();
        boolean authenticates = request.usages().authenticatesClients();
        switch (request.profile()) {
            case CLIENT -> {
                if (!authenticates) {
                    findings.blocker(
                            path, "client certificates lack clientAuth: members refuse them", "add clientAuth");
                } else if (serves) {
                    findings.warning(
                            path, "client certificates could pose as a server", "leave serverAuth out for clients");
                }
            }
            case SERVER -> {
                if (!serves) {
                    findings.blocker(
                            path, "server certificates lack serverAuth: clients refuse them", "add serverAuth");
                } else if (!authenticates) {
                    findings.warning(
                            path,
                            "server certificates lack clientAuth: etcd's own gateway and health check show them as "
                                    + "clients and fail with \"bad certificate\"",
                            "add clientAuth");
                }
            }
            case PEER, COMBINED -> {
                if (!serves || !authenticates) {
                    findings.blocker(
                            path,
                            request.profile().word() + " certificates need serverAuth and clientAuth: among peers each "
                                    + "is server and client",
                            "name both");
                }
            }
        }
    }

    private static void validity(CertificateRequest request, Duration ofAuthority, Findings findings) {
        String path = path(request.profile()) + ".validity";
        Duration validity = request.validity();
        if (validity.compareTo(LONG) > 0) {
            findings.warning(
                    path,
                    request.profile().word() + " certificates are valid for " + validity.toDays()
                            + " days: a stolen key can be used that long",
                    "use one year and renew: pki renew needs no downtime");
        }
        if (validity.compareTo(ofAuthority) > 0) {
            findings.warning(
                    path,
                    "certificates would outlive their CA of " + ofAuthority.toDays() + " days and are shortened to it",
                    "give the authority a longer life");
        }
    }

    private static void distribution(String path, Distribution distribution, Findings findings) {
        boolean nowhere = Stream.of(distribution.revocationLists(), distribution.issuers(), distribution.responders())
                .flatMap(urls -> urls.stream())
                .anyMatch(url -> url.contains("//localhost") || url.contains("//127."));
        if (nowhere) {
            findings.warning(
                    path,
                    "revocation URLs point to localhost: strict clients time out or fail",
                    "leave crl-urls, issuer-urls and ocsp-urls out");
        }
    }

    private static void clients(ClusterSpec spec, Findings findings) {
        if (spec.certificates().clients().isEmpty()) {
            noClients(spec, findings);
        }
        spec.profile().ifPresent(profile -> profile(spec, profile, findings));
    }

    private static void noClients(ClusterSpec spec, Findings findings) {
        String path = "certificates.clients";
        String remedy = "name one: clients: [client]";
        boolean membersMay = new ClusterCertificates(spec)
                .plan().requests().stream().anyMatch(request -> request.usages().authenticatesClients());
        if (membersMay) {
            findings.warning(path, "no client certificate: the console and all clients share a member's key", remedy);
        } else {
            findings.blocker(path, "no certificate lets a client in: the cluster cannot be used", remedy);
        }
    }

    private static void profile(ClusterSpec spec, ProfileSpec profile, Findings findings) {
        if (profile.client().equals(ProfileSpec.MEMBER)) {
            findings.warning(
                    "profile.client",
                    "the profile uses the member's key, which only root and "
                            + spec.service().account().user() + " can read",
                    "name one of certificates.clients");
        } else if (profile.users().isEmpty()) {
            findings.note(
                    "profile",
                    "only root and " + spec.service().account().user() + " can read the key of " + profile.client()
                            + ": the profile does nothing for other logins",
                    "name them: users: [ops]");
        }
    }
}
