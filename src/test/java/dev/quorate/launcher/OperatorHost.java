package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import dev.quorate.testing.hosts.TestHosts;
import dev.quorate.testing.terminal.TerminalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A test host as an operator's machine: a user who is not root, no Java, and /tmp mounted noexec. */
final class OperatorHost {

    private static final String HOST = "etcd1";
    private static final String USER = "deploy";

    private final TestHosts hosts;
    private String exports = "";
    private int received;

    OperatorHost(TestHosts hosts) {
        this.hosts = hosts;
        asRoot("! command -v java && mount -t tmpfs -o noexec none /tmp");
    }

    /** Copies a file or directory to the host, and returns its path there. */
    String receive(Path file) {
        String there = "srv/received" + received++;
        Shell.run(hosts.disk(HOST), List.of("cp", "-a", file.toString(), there));
        return "/" + there;
    }

    /** Sets a variable for all that the user runs from now on. */
    void export(String assignment) {
        exports += "export " + assignment + "; ";
    }

    String asRoot(String script) {
        return hosts.run(HOST, "sh", "-ec", script);
    }

    String run(String script) {
        return hosts.run(HOST, "runuser", "-u", USER, "--", "sh", "-ec", "cd; " + exports + script);
    }

    /** Types the lines of README's first cluster and first rescue into the console; etcdctl then reads what was written. */
    void playReadme() throws IOException, InterruptedException {
        asRoot("cp " + receive(EtcdBinaries.etcd(EtcdBinaries.V3_7).getParent()) + "/* /usr/local/bin");
        try (TerminalDriver console = TerminalDriver.program(ssh(exports + "quorate --yes"))
                .size(100, 50)
                .timeout(Duration.ofMinutes(2))
                .start()) {
            console.await("›");
            type(console, "sandbox up");
            for (String line : readmeLines()) {
                type(console, line);
            }
            console.await("3 of 3 voting members are healthy");
            assertThat(console.transcript()).contains("10.0.0.5", "member replace", "cluster up");
            console.enter("exit").awaitExit();
        }
        assertThat(run("eval \"$(quorate export-as etcdctl get /app/db/host)\""))
                .isEqualTo("/app/db/host\n10.0.0.5\n");
    }

    /** Needs the cluster of {@link #playReadme}. Its lines go through one background process in a private directory. */
    void useBackgroundProcess() {
        String lines = "export QUORATE_PERSIST=1m; quorate put kept 1; quorate get kept; ";

        assertThat(run(lines + "cd /tmp/quorate-kept-*; ls | wc -l; wc -l <1; stat -c '%U %a' .; rm -r $PWD"))
                .isEqualTo("OK\nkept\n1\n2\n2\n" + USER + " 700\n");
    }

    private List<String> ssh(String script) {
        return List.of(
                Tools.require("ssh").toString(),
                "-t",
                "-F",
                hosts.sshConfig().toString(),
                USER + "@" + HOST,
                "export LANG=C.UTF-8; " + script);
    }

    /** The editor turns bracketed paste on whenever it begins to read a line. */
    private static void type(TerminalDriver console, String line) throws InterruptedException {
        int before = console.transcript().length();
        console.enter(line);
        console.await("the end of " + line, _ -> console.transcript().indexOf("\033[?2004h", before) >= 0);
        if (!line.equals("recover")) {
            assertThat(console.transcript().substring(before)).doesNotContain("Error: ");
        }
    }

    /** The indented lines, up to the one that deletes the sandbox. */
    private static List<String> readmeLines() throws IOException {
        String readme = Files.readString(Path.of("README.md"));
        String played = readme.substring(0, readme.indexOf("    sandbox down"));
        List<String> lines = Pattern.compile("(?m)^ {4}([^#\\n]+)")
                .matcher(played)
                .results()
                .map(line -> line.group(1).strip())
                .toList();
        assertThat(lines).contains("put /app/db/host 10.0.0.5", "recover", "member replace etcd3");
        return lines;
    }
}
