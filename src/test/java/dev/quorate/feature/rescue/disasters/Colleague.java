package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.shared.FoundRecord;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.MemberLogin;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes over from the operator who began a {@link Change}. Members that are processes live in the cluster directory, so the colleague's
 * directory takes the place of the first operator's, and only the members stay.
 */
final class Colleague {

    private static final String FIRST = "first-operator";
    private static final String APPLICATIONS = "applications";

    private final Lab lab;
    private final ClusterDirectory cluster;
    private final boolean hasCopy;
    private final Path own;

    /** A stale copy is made now, before the change begins. */
    Colleague(Lab lab, Change.Event event) throws IOException {
        this.lab = lab;
        this.cluster = Lab.clusterIn(lab.home());
        this.hasCopy = event == Change.Event.COLLEAGUE_WITH_STALE_COPY;
        this.own = Files.createDirectory(lab.home().resolve("colleague"));
        for (String name : hasCopy ? List.of("cluster.yaml", "context", "journal", "pki") : List.<String>of()) {
            copy(cluster.directory().resolve(name), own.resolve(name));
        }
    }

    static Path firstOperatorsDirectory(Path home) {
        return Files.exists(home.resolve(FIRST))
                ? home.resolve(FIRST)
                : Lab.clusterIn(home).directory();
    }

    /** Applications keep what the first operator has issued for them. */
    static Optional<Path> certificatesOfApplications(Path home) {
        return Optional.of(home.resolve(APPLICATIONS)).filter(Files::exists);
    }

    static void setCertificatesOfApplications(Path home, Path pki) throws IOException {
        Files.deleteIfExists(home.resolve(APPLICATIONS));
        Files.createSymbolicLink(home.resolve(APPLICATIONS), pki);
    }

    void takeOver() throws IOException, InterruptedException {
        lab.transcript().add("a colleague takes over");
        KnownCluster found = lab.known();
        // A CA that has reached no member is given to no client either.
        if (Files.exists(cluster.pki().resolve("client.crt"))
                && Files.exists(lab.site().root("etcd1").resolve("etc/etcd/pki/ca.crt"))) {
            Path issued = lab.home().resolve("issued");
            copy(cluster.pki(), issued);
            setCertificatesOfApplications(lab.home(), issued);
        }
        Files.move(cluster.members(), new ClusterDirectory(own).members());
        Files.move(cluster.directory(), lab.home().resolve(FIRST));
        Files.move(own, cluster.directory());
        if (!hasCopy) {
            join(lab, found);
        }
    }

    /** What {@code cluster adopt --hosts} does once it has found the members, for which it needs SSH. */
    static void join(Lab lab, KnownCluster found) throws IOException, InterruptedException {
        ClusterDirectory cluster = Lab.clusterIn(lab.home());
        var state = new StateDirectory(lab.home().resolve("quorate"));
        ClusterHosts hosts = LocalCluster.hosts(state);
        FoundRecord record = FoundRecord.of(found.document().spec(), HostRecords.read(hosts, found, _ -> true))
                .orElseThrow(() -> Rules.broken(7, "the hosts have no record"));
        PortableFile file = record.file("lab").orElseThrow(() -> Rules.broken(7, "the record has no cluster file"));
        new LocalCopy(KnownCluster.of(ClusterDocument.parse(cluster.file(), file.text()), state))
                .update(record.record(), file);
        MemberLogin.copyIfNeeded(lab.known(), hosts, Optional.empty(), List.of(), lab.transcript()::add);
        ClusterSpec running = lab.known().withoutDraft().spec();
        String login = ClientSettings.withoutFiles(running).isPresent()
                ? ""
                : "cacert: %s\ncert: %s\nkey: %s\n"
                        .formatted(cluster.memberAuthority(), cluster.memberCertificate(), cluster.memberKey());
        String endpoints =
                ClientSettings.endpoints(running).stream().map(String::valueOf).collect(Collectors.joining(","));
        Files.writeString(cluster.directory().resolve("context"), "endpoints: " + endpoints + "\n" + login);
    }

    /** A copy that lacks the change or has the old CA must not be applied, and the refusal must say how to update it. */
    void updateCopy() throws IOException, InterruptedException {
        var first = new ClusterDirectory(lab.home().resolve(FIRST));
        // An edit is no part of the change until a step is about to apply it.
        String inForce = AppliedSettings.read(first).inForce().orElseThrow().text();
        if (!inForce.equals(Files.readString(cluster.file()))
                || Files.exists(first.directory().resolve("journal/retired-authorities"))) {
            String update = "cluster adopt lab --update";
            Program.Result result = lab.type("cluster up lab --yes");
            Rules.require(8, result.status() != 0 && result.text().contains(update), "a stale copy was not refused");
            Rules.require(7, lab.type(update).status() == 0, "the copy cannot be updated");
        }
    }

    /** If a command was refused for lack of the CA, gets the first operator's PKI and returns true. */
    boolean getsAuthorityAfter(Program.Result result) throws IOException {
        Path first = new ClusterDirectory(lab.home().resolve(FIRST)).pki();
        if (result.status() == 0
                || !result.errorText().matches("(?s).*Hint:.*(pki import|pki directory).*")
                || !Files.exists(first)) {
            return false;
        }
        Rules.require(8, !result.text().contains(": done ("), "the CA was asked for after the first change");
        lab.transcript().add("the colleague gets the PKI");
        if (Files.exists(cluster.pki())) {
            Files.move(cluster.pki(), lab.home().resolve("stale-pki"));
        }
        Files.move(first, cluster.pki());
        Files.deleteIfExists(lab.home().resolve(APPLICATIONS));
        return true;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.exists(from) ? Files.walk(from) : Stream.empty()) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
