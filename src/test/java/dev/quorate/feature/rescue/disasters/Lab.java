package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.Transcript;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The cluster of a scenario, and the console of its operator.
 *
 * @param home the operator's home directory
 * @param clientsUseTls how the applications connect at present
 */
record Lab(Scenario scenario, Site site, Path home, Transcript transcript, AtomicBoolean clientsUseTls, Hints hints) {

    /** What the operator does when a command asks for something first. */
    @FunctionalInterface
    interface Hints {
        /** Returns whether {@code line} is to be repeated. */
        boolean follow(String line, String hint) throws InterruptedException;
    }

    /** One way to run a command. */
    @FunctionalInterface
    interface Attempt<E extends Exception> {
        Program.Result run() throws E, InterruptedException;
    }

    private static final int MAX_HINTS = 3;

    static final String PASSWORD = "root-password";

    private static final EtcdSettings.Timeouts TIMEOUTS =
            new EtcdSettings.Timeouts(Duration.ofSeconds(3), Duration.ofSeconds(3));

    Lab(Scenario scenario, Site site, Path home, Transcript transcript) {
        this(
                scenario,
                site,
                home,
                transcript,
                new AtomicBoolean(scenario.layout().tls()),
                (_, _) -> false);
    }

    Lab with(Scenario other, Hints followed) {
        return new Lab(other, site, home, transcript, clientsUseTls, followed);
    }

    static ClusterDirectory clusterIn(Path home) {
        return new ClusterDirectory(home.resolve("quorate/clusters/lab"));
    }

    static Program console(Path home) {
        return HostedCluster.console(home).with("PATH", System.getenv("PATH"));
    }

    void build() throws IOException, InterruptedException {
        for (String member : scenario.members()) {
            if (scenario.layout().storage() == Scenario.Storage.MOUNTED) {
                site.mountDisk(member);
            } else if (scenario.layout().storage() == Scenario.Storage.LINKED) {
                Path data = files(member).data();
                Files.createDirectories(site.root(member).resolve(MemberFiles.LINK_TARGET));
                Files.createDirectories(data.getParent());
                Files.createSymbolicLink(data, Path.of("../..", MemberFiles.LINK_TARGET));
            }
        }
        if (site.createMembers(scenario)) {
            if (run("cluster adopt lab " + site.adoptionFlags()).status() != 0) {
                throw new AssertionError("the cluster was not adopted");
            }
            return;
        }
        Files.createDirectories(clusterIn(home).directory());
        Files.writeString(clusterIn(home).file(), scenario.file(site));
        if (run("cluster up lab --yes").status() != 0) {
            throw new AssertionError("the cluster was not built");
        }
    }

    /** Runs {@code line}, with the password if there is one. */
    Program.Result type(String line) throws InterruptedException {
        return followingHints(line, () -> run(loggedIn(line)));
    }

    <E extends Exception> Program.Result followingHints(String line, Attempt<E> attempt)
            throws E, InterruptedException {
        Program.Result result = attempt.run();
        for (int left = MAX_HINTS; left > 0 && result.status() != 0 && hints.follow(line, hintOf(result)); left--) {
            result = attempt.run();
        }
        // A shrink without the key of the CA succeeds, and says how to revoke the certificates afterwards.
        if (result.text().contains("To revoke them, run 'pki import") && hints.follow(line, "pki import")) {
            type("pki crl --cluster lab --yes");
        }
        return result;
    }

    Program.Result type(String line, Program console) throws InterruptedException {
        return run(loggedIn(line), console);
    }

    private static String hintOf(Program.Result result) {
        int start = result.text().lastIndexOf("Hint:");
        return start < 0 ? "" : result.text().substring(start);
    }

    String loggedIn(String line) {
        return scenario.login() == Scenario.Login.PASSWORD && !site.keepsPassword()
                ? withFlag(line.replace(" --user root", ""), "--user root:" + PASSWORD)
                : line;
    }

    /** Adds {@code flag} to each command of {@code line}. */
    static String withFlag(String line, String flag) {
        return line.replace("; ", " " + flag + "; ") + " " + flag;
    }

    /** With {@code -Dscreens}, the transcript also has what a person would see: the result of a check, or the plan of a repair. */
    private void addScreen(String line) {
        if (System.getProperty("screens") == null || !line.contains(" -w json")) {
            return;
        }
        String typed = line.replace(" -w json", "").replace(" --yes", " --dry-run");
        Program.Result seen = console(home).atTerminal().run("-c", typed);
        transcript.add("screen > %s%n%s%s".formatted(typed, seen.output(), seen.errorText()));
    }

    private Program.Result run(String line) throws InterruptedException {
        addScreen(line);
        return run(line, console(home));
    }

    private Program.Result run(String line, Program console) throws InterruptedException {
        Instant start = Instant.now();
        Program.Result result = console.run("-c", line);
        transcript.add("> %s%nstatus %d after %d ms%n%s%s"
                .formatted(
                        line,
                        result.status(),
                        Duration.between(start, Instant.now()).toMillis(),
                        result.output(),
                        String.join("\n", result.error())));
        if (result.status() == ExitCode.INTERRUPTED.status()) {
            throw new InterruptedException(line + " was interrupted");
        }
        return result;
    }

    MemberFiles files(String member) {
        return new MemberFiles(site.root(member), scenario.layout().storage());
    }

    /** As its file is now. */
    KnownCluster known() throws IOException {
        Path file = clusterIn(home).file();
        return KnownCluster.of(
                ClusterDocument.parse(file, Files.readString(file)), new StateDirectory(home.resolve("quorate")));
    }

    /** How a client reaches one member, without a login. */
    EtcdSettings anonymous(String member) {
        return anonymous(member, clientsUseTls.get(), clientCertificates());
    }

    Path clientCertificates() {
        return site.clientCertificates()
                .or(() -> Colleague.certificatesOfApplications(home))
                .orElse(clusterIn(home).pki());
    }

    EtcdSettings anonymous(String member, boolean tls, Path pki) {
        return new EtcdSettings(
                List.of(new Endpoint((tls ? "https://" : "http://") + site.address(member) + ":2379")),
                tls
                        ? new EtcdSettings.Tls(
                                Optional.of(pki.resolve("ca.crt")),
                                Optional.of(pki.resolve("client.crt")),
                                Optional.of(pki.resolve("client.key")),
                                false)
                        : EtcdSettings.Tls.NONE,
                Optional.empty(),
                TIMEOUTS,
                EtcdSettings.KeepAlive.DEFAULT);
    }

    EtcdSettings client(String member) {
        return loggedIn(anonymous(member));
    }

    EtcdSettings loggedIn(EtcdSettings settings) {
        return scenario.login() == Scenario.Login.PASSWORD
                ? settings.withCredentials(new EtcdSettings.Credentials("root", PASSWORD))
                : settings;
    }
}
