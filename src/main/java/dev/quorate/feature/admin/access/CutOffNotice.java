package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.backup.schedule.BackupLogins;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.clients.ClientConnection;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Visible;
import dev.quorate.model.application.PatroniLockout;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.model.spec.TlsMode;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.clients.SeenApplication;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Tells an operator at a terminal whom a change of logins will cut off. A script may be run from a terminal too, so only a
 * command that is typed at the prompt adds a question, or logs in to hosts, which may ask. What cannot be read never stops the command.
 */
record CutOffNotice(SharedServices shared) {

    private static final int MAX_ADDRESSES = 10;

    /** The prompt for the password follows, at which the operator can still stop. */
    void beforeNewPassword(Invocation invocation, String user) throws InterruptedException {
        if (!isShown(invocation) || !mayLogIn(user)) {
            return;
        }
        show(invocation, survey(), clients -> clients.applicationsOf(user), Optional.of(user));
        invocation.note(
                ("Every client that logs in with the present password of %s will be refused. To avoid that, press"
                                + " Ctrl-C, add a second user with the same roles, move the clients to it, and delete %1$s.")
                        .formatted(Quoting.of(user)));
    }

    /** @throws OperatorException if the operator does not agree */
    void confirmDeletion(Invocation invocation, String user) throws InterruptedException {
        if (!isShown(invocation) || user.equals(RootUser.NAME) || !mayLogIn(user)) {
            return;
        }
        show(
                invocation,
                survey(),
                clients -> {
                    List<String> lines = new ArrayList<>(clients.applicationsOf(user));
                    clients.certificatesOf(user).ifPresent(lines::add);
                    return lines;
                },
                Optional.of(user));
        String consequence = "every client that logs in as %s will be refused".formatted(Quoting.of(user));
        if (shared.sessions().atPrompt()) {
            new Confirmation(invocation).atTerminal(new Risk.Disruption(consequence));
        } else {
            invocation.note(consequence);
        }
    }

    /** A script is told of a Patroni that is too old as well, because nothing fails until that is restarted. */
    void beforeEnabling(Invocation invocation) throws InterruptedException {
        if (EtcdctlMode.isOn(shared.environment())) {
            return;
        }
        ApplicationSurvey survey = survey();
        if (invocation.interactive()) {
            show(invocation, survey, LoginClients::unprepared, Optional.empty());
        }
        if (!survey.patroni().isEmpty()) {
            aboutPatroni(survey.patroni()).forEach(line -> invocation.note("warning: " + line));
        }
    }

    private List<String> aboutPatroni(List<SeenApplication> patroni) throws InterruptedException {
        try {
            ClusterState state = ClusterProbe.require(
                    shared.connections().client(),
                    shared.connections().settings().timeouts());
            Optional<Boolean> certificates = PatroniLockout.certificates(
                    state.listed().stream()
                            .flatMap(member -> member.clientUrls().stream())
                            .toList(),
                    requiresCertificates());
            boolean jwt = PatroniLockout.isJwt(cluster()
                    .map(known -> known.spec().configuration().options().get(Setting.AUTH_TOKEN)));
            return state.versions().keySet().stream()
                    .map(version -> new PatroniLockout(version, Optional.of(true), certificates, jwt))
                    .filter(PatroniLockout::isPossible)
                    .limit(1)
                    .flatMap(lockout ->
                            patroni.stream().flatMap(seen -> lockout.warning(seen.described(), seen.nodes()).stream()))
                    .toList();
        } catch (OperatorException e) {
            return List.of("it is unknown whether Patroni is too old for this etcd with authentication: "
                    + e.failure().what());
        }
    }

    /** Empty if that is not known. */
    private Optional<Boolean> requiresCertificates() {
        return shared.connections().settings().tls().certificate().isEmpty()
                ? Optional.of(false)
                : cluster().map(known -> known.spec().tls().clients() == TlsMode.MUTUAL);
    }

    private ApplicationSurvey survey() {
        return ApplicationSurvey.of(shared.connections().client());
    }

    private boolean isShown(Invocation invocation) {
        return invocation.interactive() && !EtcdctlMode.isOn(shared.environment());
    }

    /** False if authentication is disabled, or if the command itself will be refused. */
    private boolean mayLogIn(String user) {
        Access access = shared.connections().client().access();
        try {
            access.rolesOf(user);
        } catch (OperatorException e) {
            return !e.failure().refusal().isAboutLogin();
        }
        try {
            return access.status().enabled();
        } catch (OperatorException _) {
            // etcd 3.4 has no such call.
            return true;
        }
    }

    /** @param user empty if the change concerns the clients that do not log in */
    private void show(
            Invocation invocation,
            ApplicationSurvey survey,
            Function<LoginClients, List<String>> affected,
            Optional<String> user)
            throws InterruptedException {
        EtcdClient client = shared.connections().client();
        List<String> lines = new ArrayList<>();
        List<String> gaps = new ArrayList<>(survey.gap().stream().toList());
        Optional<KnownCluster> cluster =
                read("the cluster file", this::cluster, gaps).flatMap(found -> found);
        List<IssuedCertificate> certificates = cluster.flatMap(
                        known -> read("the PKI", () -> certificates(known), gaps))
                .orElse(List.of());
        var clients = new LoginClients(client.access(), survey.applications(), certificates);
        read("the roles", () -> affected.apply(clients), gaps).ifPresent(lines::addAll);
        if (cluster.isPresent()) {
            read("the record of backups", () -> backups(cluster.get(), user), gaps)
                    .ifPresent(lines::addAll);
            if (shared.sessions().atPrompt() || user.isEmpty()) {
                addConnections(cluster.get(), lines, gaps);
            } else {
                gaps.add("the present connections, which 'clients' lists");
            }
        } else {
            gaps.add("connections and certificates are known only for a cluster that Quorate has built or adopted");
        }
        gaps.forEach(gap -> lines.add("Not seen: " + gap + "."));
        lines.add("etcd does not report how each client logs in, so other clients may be affected too.");
        lines.forEach(line -> invocation.note(Visible.line(line)));
    }

    private static <T> Optional<T> read(String what, Supplier<T> reading, List<String> gaps) {
        try {
            return Optional.of(reading.get());
        } catch (OperatorException e) {
            gaps.add(what + " could not be read: " + e.failure().what());
            return Optional.empty();
        }
    }

    private Optional<KnownCluster> cluster() {
        ClusterChoice choice = shared.clusterChoice();
        boolean known = shared.sessions()
                .current()
                .cluster()
                .filter(choice.files()::has)
                .isPresent();
        return known && !choice.hasOtherEndpoints() ? Optional.of(choice.current()) : Optional.empty();
    }

    private List<IssuedCertificate> certificates(KnownCluster cluster) {
        if (cluster.spec().tls().clients() != TlsMode.MUTUAL) {
            return List.of();
        }
        PkiStore store = cluster.pki(shared.clock());
        Set<String> revoked = new StoreRevocations(store).serials();
        return store.certificates().stream()
                .filter(each -> each.profile() == CertificateProfile.CLIENT)
                .filter(each -> !revoked.contains(each.certificate().serialText()))
                .toList();
    }

    private static List<String> backups(KnownCluster cluster, Optional<String> user) {
        if (!new BackupLogins(cluster.clusterDirectory()).concern(user)) {
            return List.of();
        }
        return List.of(user.map(name -> "If the backups on the hosts log in as " + Quoting.of(name) + ", they")
                        .orElse("The backups on the hosts have no login, so they")
                + " will fail until you set them up again. The command for that is shown afterwards.");
    }

    private void addConnections(KnownCluster cluster, List<String> lines, List<String> gaps)
            throws InterruptedException {
        ClientSurvey survey = new ClientSurvey(
                ClientSurvey.of(shared.clusterHosts(), cluster, shared.clock().instant())
                        .connections(),
                List.of());
        List<String> clients = survey.connected().stream()
                .map(ClientConnection::client)
                .distinct()
                .toList();
        if (!clients.isEmpty()) {
            int more = clients.size() - MAX_ADDRESSES;
            lines.add("Connected now, with any login: "
                    + String.join(", ", clients.stream().limit(MAX_ADDRESSES).toList())
                    + (more > 0 ? ", and %d more that 'clients' lists.".formatted(more) : "."));
        } else if (survey.gaps().isEmpty()) {
            lines.add("No connection was seen, but a client may connect only from time to time.");
        }
        gaps.addAll(survey.gaps());
    }
}
