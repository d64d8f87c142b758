package dev.quorate.model.application;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides whether a member of etcd locks out an older Patroni, which lists the members before it logs in. Newer releases of etcd refuse that.
 * With {@code client-cert-auth}, they take the certificate of their own JSON gateway for a login, so the request passes. But they also
 * require a login to renew a lease, for which that Patroni gets no new token. A simple token does not expire while it is used, but a JWT does.
 *
 * @param authentication whether it is enabled; empty if that is not known
 * @param certificates whether the member has {@code client-cert-auth}; empty if that is not known
 * @param jwt whether the member is known to issue JWT tokens
 */
public record PatroniLockout(
        EtcdVersion etcd, Optional<Boolean> authentication, Optional<Boolean> certificates, boolean jwt) {

    /** The first release of each minor version that requires a login for the member list. These three even require the role root (etcd#21516). */
    private static final List<EtcdVersion> FIRST =
            List.of(new EtcdVersion(3, 4, 42), new EtcdVersion(3, 5, 28), new EtcdVersion(3, 6, 9));

    private static final String UPGRADE = "upgrade Patroni on every node to " + PatroniMember.FIXED;
    private static final int MAX_NODES = 3;
    private static final int MAX_NAME = 40;

    /** For a member with these settings. It is not known yet whether authentication is enabled. */
    public static PatroniLockout of(EtcdVersion etcd, NodeSettings settings) {
        return new PatroniLockout(
                etcd,
                Optional.empty(),
                certificates(
                        settings.list(Setting.ADVERTISE_CLIENT_URLS),
                        Optional.of(settings.get(Setting.CLIENT_CERT_AUTH)
                                .filter(Boolean::parseBoolean)
                                .isPresent())),
                isJwt(settings.get(Setting.AUTH_TOKEN)));
    }

    public static boolean isJwt(Optional<String> authToken) {
        return authToken.filter(value -> value.startsWith("jwt")).isPresent();
    }

    /** {@code configured} has no effect on a URL without TLS. */
    public static Optional<Boolean> certificates(List<String> clientUrls, Optional<Boolean> configured) {
        return clientUrls.stream().anyMatch(url -> url.startsWith("http://")) ? Optional.of(false) : configured;
    }

    public PatroniLockout withAuthentication(Optional<Boolean> enabled) {
        return new PatroniLockout(etcd, enabled, certificates, jwt);
    }

    /** False if every version of Patroni is known to get in. */
    public boolean isPossible() {
        return refusesOld() || requiresRoot();
    }

    private boolean refusesOld() {
        return authentication.orElse(true) && (jwt || !certificates.orElse(false)) && etcd.atLeast(firstRefusing());
    }

    private boolean requiresRoot() {
        return authentication.orElse(true) && FIRST.contains(etcd);
    }

    /** The first release of this minor version that refuses the request, or the one from which all do. */
    private EtcdVersion firstRefusing() {
        return FIRST.stream()
                .filter(first -> first.atLeast(etcd) || first.minorVersion().equals(etcd.minorVersion()))
                .findFirst()
                .orElse(FIRST.getLast());
    }

    /** Why {@code nodes} are locked out. {@code patroni} names their cluster. */
    public Optional<Finding> finding(String patroni, List<PatroniMember> nodes) {
        Optional<Finding> old = ofOld(patroni, nodes);
        if (!requiresRoot()) {
            return old;
        }
        return Optional.of(Finding.warning(
                "%s may not start again, whatever its version: with authentication, etcd %s lists its members only for the role root"
                        .formatted(patroni, etcd),
                "choose a later patch release of etcd" + (old.isPresent() ? ", and " + UPGRADE : "")));
    }

    /** A note if an upgrade of etcd would lock {@code nodes} out. */
    public Optional<Finding> beforeUpgrade(String patroni, List<PatroniMember> nodes) {
        return authentication
                .flatMap(_ ->
                        new PatroniLockout(firstRefusing(), authentication, certificates, jwt).ofOld(patroni, nodes))
                .map(later -> Finding.note(later.message(), "before etcd gets that or a newer version, " + UPGRADE));
    }

    private Optional<Finding> ofOld(String patroni, List<PatroniMember> nodes) {
        List<PatroniMember> old = nodes.stream().filter(PatroniMember::isOld).toList();
        if (!refusesOld() || old.isEmpty()) {
            return Optional.empty();
        }
        String listed = old.stream()
                .limit(MAX_NODES)
                .map(node -> node.version() + " on " + Excerpt.of(Quoting.of(node.name()), MAX_NAME))
                .collect(Collectors.joining(", ", "", old.size() > MAX_NODES ? ", and others" : ""));
        return Optional.of(Finding.warning(
                "%s runs %s, which is too old for %s".formatted(patroni, listed, consequence()), UPGRADE));
    }

    /** Whether the version of a node matters, and is not known. Only a node that runs has a key. */
    public boolean lacksVersion(List<PatroniMember> nodes) {
        return refusesOld()
                && (nodes.isEmpty()
                        || nodes.stream().anyMatch(node -> node.version().isEmpty()));
    }

    /** What to say before a change that leads to this state. */
    public Optional<String> warning(String patroni, List<PatroniMember> nodes) {
        Optional<String> known =
                finding(patroni, nodes).map(found -> "%s. First %s.".formatted(found.message(), found.remedy()));
        return known.isEmpty() && lacksVersion(nodes)
                ? Optional.of(
                        unknown("The version of %s is unknown, because its keys do not show it".formatted(patroni)))
                : known;
    }

    /** Like {@link #warning}, if nothing is known but {@code statement}. */
    public String unknown(String statement) {
        return "%s. An older Patroni does not work with %s. First check that 'patroni --version' shows %s."
                .formatted(statement, consequence(), PatroniMember.FIXED);
    }

    private String consequence() {
        String server = "etcd " + etcd
                + (authentication.isPresent() ? " with authentication" : " if authentication is enabled (unknown)");
        if (jwt) {
            return server + ": when its JWT token expires, Patroni demotes its primary";
        }
        return server + (certificates.isPresent() ? "" : ", unless client-cert-auth is set (unknown)")
                + ": after Patroni's next restart, PostgreSQL stays down";
    }
}
