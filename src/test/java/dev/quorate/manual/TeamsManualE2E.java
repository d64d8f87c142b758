package dev.quorate.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Logins;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.HostedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/teams.md} on hosts, each section in the home of the person whom it addresses. */
@Tag("hosts")
@Tag("long")
@Timeout(1800)
class TeamsManualE2E {

    private final ManualPage page = ManualPage.of(Path.of("docs/teams.md"));
    private final Set<String> executed = new HashSet<>();

    @TempDir
    private Path files;

    private HostedCluster owner;

    @Test
    void everyCommandWorksAndNoOldKeyLogsIn() throws Exception {
        try (HostedCluster built = HostedCluster.onFreshHosts(Files.createDirectory(files.resolve("owner")), 3)) {
            owner = built;
            owner.up(HostedCluster.etcd(EtcdBinaries.V3_5));
            owner.run("pki issue --client app,alice");
            Files.copy(owner.directory().resolve("cluster.yaml"), files.resolve("cluster.yaml"));
            Files.writeString(files.resolve("passphrase.txt"), "a long passphrase\n");
            Files.writeString(files.resolve("password.txt"), "secret\n");
            HostedCluster colleague = emptyHome();

            run(colleague, section("Join a cluster"));
            run(owner, section("Keep an encrypted copy of the CA"));
            runJobs(section("Apply the cluster file from CI").toList());
            Path taken = copyOfKeys();
            run(owner, section("If somebody leaves"));
            assertLockedOut(taken, owner);
            run(colleague, section("Update your copy"));
            colleague.run("put colleague 1");

            Path lost = copyOfKeys();
            HostedCluster successor = emptyHome();
            run(successor, section("If a laptop is lost"));
            run(
                    successor,
                    section("If somebody leaves")
                            .skip(1)
                            .map(line ->
                                    line.contains("rotate-ca") ? line + " --passphrase-file passphrase.txt" : line));
            assertLockedOut(lost, successor);
            successor.assertNoDrift();
        }
        assertThat(executed).containsAll(page.indentedLines().toList());
    }

    /** The second job issues certificates, so it joins the cluster before anything else. */
    private void runJobs(List<String> commands) throws IOException {
        int joining = commands.indexOf("cluster adopt --hosts 10.0.0.1");
        List<String> applying = commands.subList(0, joining);
        run(emptyHome(), applying.stream());
        run(emptyHome(), Stream.concat(commands.stream().skip(joining), applying.stream()));
    }

    private Stream<String> section(String title) {
        String text = page.text().split("\n## " + title + "\n", 2)[1].split("\n## ", 2)[0];
        return new ManualPage(page.file(), text).indentedLines();
    }

    private void run(HostedCluster person, Stream<String> commands) {
        for (String command : commands.toList()) {
            executed.add(command);
            person.run(command.replace("10.0.0.1", owner.address(1))
                            .replaceAll(
                                    " (ca-copy|scratch|app-tls|passphrase.txt|password.txt|cluster.yaml)",
                                    " " + files + "/$1")
                            .replace(
                                    "~/.quorate/clusters/prod",
                                    person.directory().toString())
                            .replace("rotate-ca", "rotate-ca --soak 0s")
                    + (command.contains("--yes") ? "" : " --yes"));
        }
    }

    private HostedCluster emptyHome() throws IOException {
        var home = new HostedCluster(Files.createTempDirectory(files, "home"), owner.hosts(), owner.size());
        home.allowSsh();
        return home;
    }

    private Path copyOfKeys() throws IOException {
        Path copy = Files.createTempDirectory(files, "keys");
        Shell.run(owner.directory(), List.of("cp", "-rL", "pki/.", copy.toString()));
        return copy;
    }

    /** Certificates are public, so each old key is tried with the present certificate too. */
    private void assertLockedOut(Path old, HostedCluster operator) {
        String endpoint = "https://" + owner.address(1) + ":2379";
        assertThat(Logins.works(endpoint, files.resolve("app-tls/app.crt"), files.resolve("app-tls/app.key")))
                .isTrue();
        for (String name : List.of("alice", "client")) {
            assertThat(old.resolve(name + ".key")).exists();
            assertThat(Logins.works(endpoint, old.resolve(name + ".crt"), old.resolve(name + ".key")))
                    .as(name)
                    .isFalse();
        }
        for (String name : List.of("app", "client", "etcd1-server", "etcd2-peer")) {
            Path certificate = operator.directory().resolve("pki/" + name + ".crt");
            Path key = old.resolve(name + ".key");
            assertThat(List.of(certificate, key)).allMatch(Files::exists);
            assertThat(Logins.works(endpoint, certificate, key)).as(name).isFalse();
        }
    }
}
