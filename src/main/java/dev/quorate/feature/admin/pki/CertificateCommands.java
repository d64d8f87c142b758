package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateProfile;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.finding.FailOnWarning;
import dev.quorate.kernel.finding.FindingsView;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All {@code pki} commands on certificates. Those that only read certificates are declared here. */
record CertificateCommands(
        Stores stores, KnownMembers members, Passphrases passphrases, Installer installer, HostAccess hosts)
        implements CommandGroup {

    static final String GROUP = "Certificates";

    private static final Flag<Boolean> SERVED =
            Flag.bool("served", "connects to each member's client and peer port and shows the certificate it serves");
    private static final Argument<String> SHOWN = Argument.required(
            "file|name", PkiValues.CERTIFICATE, "a certificate file, or the name of a certificate in the PKI");
    private static final Argument<Path> CERTIFICATE =
            Argument.required("certificate", PkiValues.FILE, "the certificate file");
    private static final Argument<Optional<Path>> KEY = Argument.optional("key", PkiValues.FILE, "the key file");
    private static final Argument<Optional<Path>> CA =
            Argument.optional("ca", PkiValues.FILE, "the CA certificate file (default: the CA of the PKI)");
    private static final Flag<Optional<CertificateProfile>> PROFILE =
            Flag.optional("profile", ValueTypes.choice(CertificateProfile.class), "intended use of the certificate");

    private static final String LINT_DETAILS = """
        The table has a row for each name or address of a member, and a column for each certificate. A cell shows yes
        if the certificate includes the name, NO if a required name is missing, and no if an optional name is missing.
        The names come from the cluster file, the members' configurations and the running members, and the
        certificates are read on the hosts. If you specify members or configurations with flags, only those and the
        certificates on this machine are used.

          pki lint
          pki lint --config etcd1/etcd.service --config etcd2/etcd.conf.yml
          pki lint --member etcd1=10.0.0.1,etcd1.example.com
        """;

    /** Copies the certificates of the current cluster to its hosts, after a renewal if there is one. */
    @FunctionalInterface
    interface Installer {
        void install(Invocation invocation, Optional<PendingRenewal> renewal) throws Exception;
    }

    /** The ways to certificates that are on the hosts. */
    record HostAccess(
            Supplier<KubeadmPki> kubeadm,
            Pending.Work<CertificatesOnHosts> certificates,
            Supplier<MountedCertificates> mounted,
            Revocations.Runner revocations) {}

    @Override
    public List<CommandSpec> commands() {
        Stream<CommandGroup> parts = Stream.of(
                new AuthorityCommands(stores, passphrases),
                new RevocationCommands(stores, passphrases, hosts.revocations()),
                new IssueCommands(stores, passphrases, installer, hosts.kubeadm()),
                new PkiExchangeCommands(stores, passphrases));
        Stream<CommandSpec> own = Stream.of(list(), expiring(), show(), verify(), lint());
        return Stream.concat(parts.flatMap(part -> part.commands().stream()), own)
                .map(command -> PendingInstallations.reportedBy(command, stores))
                .toList();
    }

    private CommandSpec list() {
        return CommandSpec.named(
                        "pki list", "Lists the certificates in the PKI, or the certificates that the members serve")
                .example("pki list")
                .group(GROUP)
                .flags(PkiFlags.DIRECTORY, SERVED)
                .runs(this::list);
    }

    private void list(Invocation invocation) throws InterruptedException {
        if (invocation.get(SERVED)) {
            invocation.print(served(invocation).view());
        } else if (isOfOwner(invocation)) {
            printOfOwner(invocation, _ -> true);
        } else {
            invocation.print(stored(invocation)
                    .all()
                    .awaiting(PendingInstallations.of(stores, invocation)
                            .map(PendingInstallations::outdated)
                            .orElse(Set.of())));
            notePending(invocation);
            stored(invocation).pendingRemark().ifPresent(invocation::note);
        }
    }

    private void notePending(Invocation invocation) {
        PendingInstallations.of(stores, invocation)
                .flatMap(pending -> pending.note(pending.outdated()))
                .ifPresent(invocation::note);
    }

    private ServedCertificates.Result served(Invocation invocation) throws InterruptedException {
        ServedCertificates.Result result =
                new ServedCertificates(members, stores.clock()).probe(stores.authorities(invocation));
        result.remarks().forEach(invocation::note);
        return result;
    }

    private boolean isOfOwner(Values values) {
        return stores.isOfKubeadm(values) || stores.isInSecrets(values);
    }

    private boolean printOfOwner(Invocation invocation, Predicate<Certificate> test) throws InterruptedException {
        return stores.isInSecrets(invocation)
                ? hosts.mounted().get().print(invocation, test)
                : hosts.kubeadm().get().print(invocation, test);
    }

    private CommandSpec expiring() {
        return CommandSpec.named("pki expiring", "Lists certificates that expire soon, including the CA certificate")
                .example("pki expiring --within 30d")
                .details(
                        "With --fail-on-warning, the exit status is 1 if a certificate is listed, if none was found, or if --served gives a warning about a port.")
                .group(GROUP)
                .flags(PkiFlags.DIRECTORY, PkiFlags.WITHIN, SERVED, FailOnWarning.FLAG)
                .runs(this::expiring);
    }

    private void expiring(Invocation invocation) throws InterruptedException {
        Duration time = invocation.get(PkiFlags.WITHIN);
        Instant limit = stores.clock().instant().plus(time);
        if (invocation.get(SERVED)) {
            expiringOnPorts(invocation, time);
        } else if (!isOfOwner(invocation)) {
            expiringInStore(invocation, time);
        } else if (printOfOwner(invocation, each -> !each.validity().notAfter().isAfter(limit))) {
            warnOfEnding(invocation, time);
        } else {
            noteNone(invocation, time);
        }
    }

    private void expiringOnPorts(Invocation invocation, Duration time) throws InterruptedException {
        ServedCertificates.Result served = served(invocation);
        printEnding(invocation, served.view(), time);
        checkEnding(invocation, served.view(), time);
        served.remarks().forEach(remark -> FailOnWarning.check(invocation, remark));
    }

    private void expiringInStore(Invocation invocation, Duration time) throws InterruptedException {
        StoredCertificates stored = stored(invocation);
        stored.remark().ifPresent(invocation::note);
        CertificateListView all = stored.all();
        printEnding(invocation, all, time);
        notePending(invocation);
        checkEnding(invocation, all, time);
    }

    private static void noteNone(Invocation invocation, Duration time) {
        invocation.note("no certificate expires within " + DurationText.text(time));
    }

    private static void printEnding(Invocation invocation, CertificateListView all, Duration time) {
        CertificateListView ending = all.endingWithin(time);
        if (all.rows().isEmpty()) {
            invocation.note("no certificate was found, so none was checked");
        } else if (ending.rows().isEmpty()) {
            noteNone(invocation, time);
        }
        invocation.print(ending);
    }

    private static void checkEnding(Invocation invocation, CertificateListView all, Duration time) {
        if (all.rows().isEmpty()) {
            FailOnWarning.check(invocation, "no certificate was checked");
        } else if (!all.endingWithin(time).rows().isEmpty()) {
            warnOfEnding(invocation, time);
        }
    }

    private static void warnOfEnding(Invocation invocation, Duration time) {
        FailOnWarning.check(invocation, "a certificate has expired or expires within " + DurationText.text(time));
    }

    private CommandSpec show() {
        return CommandSpec.named("pki show", "Shows the contents of a certificate")
                .example("pki show root")
                .group(GROUP)
                .arguments(SHOWN)
                .flags(PkiFlags.DIRECTORY)
                .runs(this::show);
    }

    private void show(Invocation invocation) {
        GivenCertificateFile file = GivenCertificateFile.named(invocation.get(SHOWN), () -> stores.of(invocation));
        Certificate certificate = file.chain().getFirst();
        String state = file.revoked()
                ? stored(invocation).state(certificate)
                : StoredCertificates.stateAt(certificate, stores.clock().instant());
        invocation.print(CertificateDetails.of(file, state, stores.clock().instant()));
    }

    private CommandSpec verify() {
        return CommandSpec.named("pki verify", "Checks a certificate against its key and its CA")
                .example("pki verify root.crt root.key ca.crt")
                .group(GROUP)
                .arguments(CERTIFICATE, KEY, CA)
                .flags(
                        PkiFlags.DIRECTORY,
                        PROFILE,
                        PassphraseFlags.FILE,
                        PassphraseFlags.ENVIRONMENT,
                        FailOnWarning.FLAG)
                .runs(this::verify);
    }

    private void verify(Invocation invocation) {
        Verification verification = new Verification(stores.clock().instant(), passphrases.of(invocation));
        FindingsView findings = verification.of(
                invocation.get(CERTIFICATE), invocation.get(KEY), () -> trusted(invocation), invocation.get(PROFILE));
        invocation.print(findings);
        findings.conclude(invocation);
    }

    /** The given CA, or else the PKI's own CA with the certificates it revoked. */
    private Verification.Trusted trusted(Invocation invocation) {
        if (invocation.get(CA).isPresent()) {
            return new Verification.Trusted(invocation.get(CA).get(), Set.of());
        }
        PkiStore store = stores.of(invocation);
        return new Verification.Trusted(store.authorityFile(), new StoreRevocations(store).serials());
    }

    private CommandSpec lint() {
        return CommandSpec.named(
                        "pki lint", "Checks names, usages, keys, dates and file modes, and shows how to fix problems")
                .group(GROUP)
                .details(LINT_DETAILS)
                .flags(PkiFlags.DIRECTORY, PkiFlags.CLUSTER_FILE, FailOnWarning.FLAG)
                .flags(LintFlags.MEMBERS, LintFlags.CONFIGURATIONS, LintFlags.ETCD_VERSION, LintFlags.OFFLINE)
                .runs(this::lint);
    }

    private void lint(Invocation invocation) throws InterruptedException {
        PkiStore store = stores.of(invocation);
        TargetSources.Learned learned = TargetSources.learn(invocation, members, stores);
        CertificatesOnHosts onHosts = TargetSources.readsHosts(invocation, stores)
                ? hosts.certificates().run()
                : CertificatesOnHosts.NONE;
        LintView result = new Lint(store, onHosts, stores.clock().instant()).check(learned);
        invocation.print(result);
        learned.notes().forEach(invocation::note);
        result.findings().conclude(invocation);
    }

    private StoredCertificates stored(Values values) {
        return new StoredCertificates(
                stores.existing(values),
                stores.runningSpec(values),
                stores.clock().instant());
    }
}
