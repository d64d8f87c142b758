package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.application.Application;
import dev.quorate.session.clients.SeenApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Infers which clients depend on which user. etcd does not report the user of a connection, so the evidence is indirect: the keys
 * that a user's roles cover, and the common names of certificates.
 *
 * @param certificates the client certificates in use, if the members take their common names as users
 */
record LoginClients(Access access, List<SeenApplication> applications, List<IssuedCertificate> certificates) {

    private static final int MAX_LISTED = 10;

    /** The applications that may log in as {@code user}, as sentences. */
    List<String> applicationsOf(String user) {
        List<Interval> keys = keysOf(user);
        return limited(applications.stream()
                .filter(seen -> overlap(keys, seen))
                .map(seen -> "%s may log in as %s, whose roles cover its keys. Without etcd, it %s."
                        .formatted(
                                seen.described(),
                                Quoting.of(user),
                                seen.application().withoutEtcd()))
                .toList());
    }

    /** The certificates that log in as {@code user}, as a sentence. */
    Optional<String> certificatesOf(String user) {
        return sentence(
                "These client certificates log in as " + Quoting.of(user),
                certificates.stream()
                        .filter(each -> commonName(each).equals(Optional.of(user)))
                        .toList());
    }

    /** The clients that need something before authentication is enabled, as sentences. */
    List<String> unprepared() {
        List<String> users = access.users().names();
        List<String> lines = new ArrayList<>();
        if (!applications.isEmpty()) {
            List<Interval> keys = users.stream()
                    .filter(user -> !user.equals(RootUser.NAME))
                    .flatMap(user -> keysOf(user).stream())
                    .toList();
            lines.addAll(limited(applications.stream()
                    .map(seen -> needs(seen, overlap(keys, seen)))
                    .toList()));
        }
        sentence(
                        "These client certificates do not have the name of a user, so their clients need a password",
                        certificates.stream()
                                .filter(each ->
                                        commonName(each).filter(users::contains).isEmpty())
                                .toList())
                .ifPresent(lines::add);
        return lines;
    }

    private static String needs(SeenApplication seen, boolean hasUser) {
        Application application = seen.application();
        return "%s must log in%s. Without etcd, it %s.%s"
                .formatted(
                        seen.described(),
                        hasUser ? "" : ", and no user except root has access to its keys",
                        application.withoutEtcd(),
                        application.has(Application.Trait.USES_GATEWAY)
                                ? " If it has a client certificate, that must not have a common name (pki issue --gateway)."
                                : "");
    }

    private List<Interval> keysOf(String user) {
        List<String> roles = access.rolesOf(user).names();
        if (roles.contains(RootUser.NAME)) {
            return List.of(new Interval(Bytes.of(""), Optional.empty()));
        }
        return roles.stream()
                .flatMap(role -> access.permissionsOf(role).permissions().stream())
                .map(permission -> Interval.of(permission.range()))
                .toList();
    }

    private static boolean overlap(List<Interval> keys, SeenApplication seen) {
        return keys.stream()
                .anyMatch(Interval.of(KeyRange.prefix(Bytes.of(seen.found().prefix())))::overlaps);
    }

    private static Optional<String> commonName(IssuedCertificate issued) {
        return issued.certificate().subject().commonName();
    }

    private static Optional<String> sentence(String statement, List<IssuedCertificate> listed) {
        if (listed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(listed.stream()
                .map(each -> Quoting.of(each.name()))
                .collect(Collectors.joining(", ", statement + ": ", ".")));
    }

    private static List<String> limited(List<String> lines) {
        if (lines.size() <= MAX_LISTED) {
            return lines;
        }
        List<String> first = new ArrayList<>(lines.subList(0, MAX_LISTED));
        first.add("%d more applications are affected; 'clients' lists them.".formatted(lines.size() - MAX_LISTED));
        return first;
    }
}
