package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.CertificateAuthority;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.IssuedCertificate;
import dev.quorate.adapter.x509.SigningRequest;
import dev.quorate.adapter.x509.foreign.RequestFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.view.PlanHash;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.pki.BundleUpdate;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRequests;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.session.passphrase.SudoFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Commands that create certificates: {@code pki issue}, {@code pki request} and {@code pki renew}. */
record IssueCommands(
        Stores stores, Passphrases passphrases, CertificateCommands.Installer installer, Supplier<KubeadmPki> kubeadm)
        implements CommandGroup {

    static final Argument<Optional<String>> NAME =
            Argument.optional("name", PkiValues.CERTIFICATE, "name of the certificate");
    private static final Argument<String> REQUESTED =
            Argument.required("name", PkiValues.CERTIFICATE, "name of the certificate");
    private static final Argument<List<String>> RENEWED =
            Argument.rest("name", PkiValues.CERTIFICATE, "certificates to renew");
    private static final Flag<Boolean> ALL = Flag.bool("all", "renews every certificate");
    private static final Flag<Boolean> NEW_KEY = Flag.bool("new-key", "also creates a new key");
    private static final Flag<Boolean> AUTHORITY = Flag.bool(
            "ca", "renews the CA certificate with the same key, so the certificates that it signed stay valid");

    private static final Flag<Boolean> INSTALL = Flag.bool(
            "install",
            "copies the certificates to the hosts of the current cluster and checks that the members"
                    + " serve them; without a selection, copies the existing certificates");
    private static final String ISSUE_DETAILS = """
        Existing certificates that still match the request are kept. Replaced files stay in the directory, with a
        timestamp in their names.
        Without a name, --member or --client, issues every certificate that the cluster file requires. Flags override
        the cluster file.
        Server certificates also have the usage clientAuth, because etcd's gateway connects to its own client port.
        With authentication enabled, etcd's JSON gateway refuses a client certificate that has a common name. Patroni and
        APISIX use the gateway, so issue their certificates with --gateway. They log in with a password.

          pki issue root --profile client
          pki issue etcd1 --profile combined --san etcd1,etcd1.example.com,10.0.0.1,127.0.0.1
          pki issue --mode per-member --member etcd1=10.0.0.1 --member etcd2=10.0.0.2 --client healthcheck
          pki issue server --profile server --from server.json --policy ca-config.json
          pki issue guest --profile client --from guest.csr
          pki issue patroni --gateway

        Modes: per-member, one-for-all, shared-names, combined, cluster-server.
        """;

    private static final String RENEW_DETAILS = """
        The key is kept unless you specify --new-key. The old files stay in the directory. etcd reads the renewed files
        at the next connection and does not need a restart. --install copies the files to the hosts and checks that the
        members serve them. The files that 'pki export' wrote on this machine are updated too.
        For kubeadm static pods, kubeadm renews the certificates on the nodes, always with new keys.

          pki renew etcd1-server etcd1-peer
          pki renew --within 30d
          pki renew --all --install
        """;

    @Override
    public List<CommandSpec> commands() {
        return List.of(issue(), request(), renew());
    }

    private CommandSpec issue() {
        return CommandSpec.named("pki issue", "Issues one certificate by name, or all certificates of a cluster")
                .group(CertificateCommands.GROUP)
                .longRunning()
                .details(ISSUE_DETAILS)
                .effect(Effect.WRITES)
                .arguments(NAME)
                .flags(IssueFlags.ofOne())
                .flags(IssueFlags.MODE, IssueFlags.MEMBERS, IssueFlags.LOOPBACK, IssueFlags.EXTRA, IssueFlags.CLIENTS)
                .runs(this::issue);
    }

    private void issue(Invocation invocation) {
        GatewayCertificate.requireValid(invocation, invocation.get(NAME), stores.clusterSpec(invocation));
        PkiStore store = stores.withAuthority(invocation);
        Optional<Path> request = invocation.get(IssueFlags.FROM).filter(SigningRequest::isIn);
        if (request.isPresent()) {
            sign(invocation, store, request.get());
            return;
        }
        CertificateIssue issuing = new CertificateIssue(store, stores.clock());
        issue(invocation, issuing, issuing.requests(wanted(invocation, store), invocation));
    }

    private void issue(Invocation invocation, CertificateIssue issuing, List<CertificateRequest> requests) {
        Optional<ClusterSpec> cluster = stores.clusterSpec(invocation);
        requests.forEach(request -> CertificateIssue.requireNoPeer(request, cluster));
        if (invocation.dryRun()) {
            invocation.print(issuing.preview(requests));
            return;
        }
        CertificateAuthority authority = passphrases.authority(invocation, issuing.store());
        issuing.notes(requests, authority).forEach(invocation::note);
        invocation.print(issuing.issue(authority, requests));
        invocation.note(issuing.location(requests));
        GatewayCertificate.advice(invocation, requests).ifPresent(invocation::note);
    }

    private CertificateRequests wanted(Invocation invocation, PkiStore store) {
        CertificateRequests wanted = new CertificateRequests(
                invocation,
                store,
                invocation.get(IssueFlags.FROM).map(file -> RequestFile.read(file, invocation.get(IssueFlags.SECTION))),
                stores.clusterSpec(invocation));
        wanted.mistakes().forEach(invocation::note);
        return wanted;
    }

    private void sign(Invocation invocation, PkiStore store, Path file) {
        CertificateIssue issuing = new CertificateIssue(store, stores.clock());
        SigningRequest request = SigningRequest.read(file);
        CertificateRequest terms = issuing.terms(
                new CertificateRequests(invocation, store, Optional.empty(), Optional.empty()), invocation, file);
        CertificateIssue.requireNoPeer(StoreRequests.granted(request, terms), stores.clusterSpec(invocation));
        if (invocation.dryRun()) {
            invocation.print(issuing.preview(List.of(terms)));
            return;
        }
        CertificateAuthority authority = passphrases.authority(invocation, store);
        IssuedCertificate signed = new StoreRequests(store).sign(authority, request, terms);
        invocation.print(issuing.rows(List.of(signed), "issued"));
        invocation.note("wrote " + signed.certificateFile());
    }

    private CommandSpec request() {
        return CommandSpec.named("pki request", "Creates a key and a certificate request (CSR) for an external CA")
                .example("pki request guest --profile client")
                .group(CertificateCommands.GROUP)
                .longRunning()
                .details("Import the signed certificate with pki import FILE.")
                .effect(Effect.WRITES)
                .arguments(REQUESTED)
                .flags(IssueFlags.ofOne())
                .runs(this::request);
    }

    private void request(Invocation invocation) {
        PkiStore store = stores.of(invocation);
        CertificateRequest request = requested(invocation, store);
        if (invocation.dryRun()) {
            invocation.print(new CertificateIssue(store, stores.clock()).preview(List.of(request)));
            return;
        }
        Path file = new StoreRequests(store).create(request);
        Path key = store.directory().resolve(request.files().key());
        invocation.note("have the request signed by your CA, then run: pki import CERTIFICATE");
        invocation.print(PropertiesView.of(
                new PropertiesView.Property("request", file.toString()),
                new PropertiesView.Property("key", key.toString())));
    }

    private CertificateRequest requested(Invocation invocation, PkiStore store) {
        String name = invocation.get(REQUESTED);
        GatewayCertificate.requireValid(invocation, Optional.of(name), stores.clusterSpec(invocation));
        CertificateRequest request = wanted(invocation, store).one(name);
        CertificateIssue.requireNoPeer(request, stores.clusterSpec(invocation));
        return request;
    }

    private CommandSpec renew() {
        return CommandSpec.named("pki renew", "Renews certificates, keeping their names and usages")
                .group(CertificateCommands.GROUP)
                .longRunning()
                .details(RENEW_DETAILS)
                .effect(Effect.WRITES)
                .arguments(RENEWED)
                .flags(PkiFlags.DIRECTORY, ALL, PkiFlags.WITHIN, NEW_KEY, AUTHORITY, INSTALL)
                .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .flags(PlanHash.APPROVE)
                .runs(this::renew);
    }

    private void renew(Invocation invocation) throws Exception {
        requireOwnCluster(invocation);
        if (stores.isOfKubeadm(invocation)) {
            kubeadm.get().renew(invocation, choice(invocation));
        } else if (invocation.get(INSTALL)) {
            installer.install(invocation, selects(invocation) ? renewalToInstall(invocation) : Optional.empty());
        } else {
            renewHere(invocation);
        }
    }

    static boolean renews(Values values) {
        return values.command().flags().contains(INSTALL);
    }

    static boolean installs(Values values) {
        return renews(values) && values.get(INSTALL);
    }

    private void renewHere(Invocation invocation) {
        PlanHash.requireNone(invocation, INSTALL);
        PendingRenewal renewal = renewal(invocation);
        if (invocation.dryRun()) {
            invocation.print(renewal.preview());
            return;
        }
        List<ClientBundle> exported = renewal.exports();
        renewal.apply();
        exported.forEach(bundle -> update(invocation, bundle));
    }

    private void update(Invocation invocation, ClientBundle bundle) {
        BundleUpdate update = new BundleUpdate(stores.of(invocation), bundle);
        update.apply();
        update.warnings().forEach(warning -> invocation.note("warning: " + warning));
        if (!update.outdated().isEmpty()) {
            invocation.note("updated the exported files; " + update.advice());
        }
    }

    private static void requireOwnCluster(Invocation invocation) {
        if (invocation.get(INSTALL) && invocation.given(PkiFlags.DIRECTORY)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--install works only with the PKI of the current cluster, not with a PKI in another directory",
                    "omit --directory, and select the cluster with 'use NAME'");
        }
    }

    private static boolean selects(Invocation invocation) {
        return !invocation.get(RENEWED).isEmpty()
                || invocation.get(ALL)
                || invocation.get(AUTHORITY)
                || invocation.given(PkiFlags.WITHIN);
    }

    /** The installation issues the certificates of members that this machine lacks. */
    private Optional<PendingRenewal> renewalToInstall(Invocation invocation) {
        PkiStore store = stores.withAuthority(invocation);
        Set<String> absent = stores.absentOfMembers(invocation);
        return choice(invocation)
                .only(name -> !absent.contains(name))
                .map(choice -> new PendingRenewal(invocation, store, choice, passphrases, stores.clock()));
    }

    private PendingRenewal renewal(Invocation invocation) {
        return new PendingRenewal(
                invocation, stores.withAuthority(invocation), choice(invocation), passphrases, stores.clock());
    }

    private static CertificateRenewal.Choice choice(Invocation invocation) {
        return new CertificateRenewal.Choice(
                invocation.get(RENEWED),
                invocation.get(ALL),
                Optional.of(invocation.get(PkiFlags.WITHIN)).filter(time -> invocation.given(PkiFlags.WITHIN)),
                invocation.get(AUTHORITY),
                invocation.get(NEW_KEY));
    }
}
