package dev.quorate.adapter.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.testing.Tools;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives one {@code ~/.ssh/config} to the real {@code ssh} and to Quorate, with and without OpenSSH on its path. The host is
 * called {@code target}.
 */
final class SshComparison {

    private final Path home;
    private final Map<String, String> environment = new HashMap<>();

    SshComparison(Path home) throws IOException {
        Tools.require("ssh");
        this.home = home;
        Files.createDirectories(home.resolve(".ssh"));
        environment.put("HOME", home.toString());
        environment.put("PATH", System.getenv("PATH"));
    }

    Map<String, String> environment() {
        return environment;
    }

    /** Ends with defaults that keep {@code ssh} away from the files of whoever runs the tests. */
    void config(int port, String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(lines));
        all.addAll(List.of(
                "Host *",
                "HostName 127.0.0.1",
                "Port " + port,
                "IdentityFile " + home.resolve("key"),
                "UserKnownHostsFile " + home.resolve("known"),
                "GlobalKnownHostsFile /dev/null",
                "UpdateHostKeys no",
                "KexAlgorithms curve25519-sha256",
                "BatchMode yes"));
        Files.setPosixFilePermissions(Files.write(file(), all), PrivateFiles.PERMISSIONS);
    }

    Path file() {
        return home.resolve(".ssh/config");
    }

    Path write(String name, String... lines) throws IOException {
        Path file = Files.write(home.resolve(name), List.of(lines));
        return Files.setPosixFilePermissions(file, PrivateFiles.PERMISSIONS);
    }

    String keygen(Object... arguments) {
        return Shell.run(
                home,
                Stream.concat(
                                Stream.of(Tools.require("ssh-keygen").toString()),
                                Stream.of(arguments).map(String::valueOf))
                        .toList());
    }

    static String publicKey(Path key) throws IOException {
        return Files.readString(Path.of(key + ".pub")).strip();
    }

    void allGetIn() throws Exception {
        getInWithOpenSsh();
        assertThat(refusalWithoutOpenSsh()).as("Quorate without OpenSSH").isEmpty();
    }

    void getInWithOpenSsh() throws Exception {
        assertThat(refusalOfSsh()).as("ssh").isEmpty();
        assertThat(refusal()).as("Quorate").isEmpty();
    }

    /** @param reason a part of Quorate's message or hint */
    void allAreRefused(String reason) throws Exception {
        areRefusedWithOpenSsh(reason);
        assertThat(refusalWithoutOpenSsh()).as("Quorate without OpenSSH").contains(reason);
    }

    void areRefusedWithOpenSsh(String reason) throws Exception {
        assertThat(refusalOfSsh()).as("ssh").isNotEmpty();
        assertThat(refusal()).as("Quorate").contains(reason);
    }

    /** Empty if it gets in. */
    String refusalOfSsh() throws Exception {
        Path log = home.resolve("ssh.log");
        ProcessBuilder builder = new ProcessBuilder("ssh", "-n", "-F", file().toString(), "target", "true")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        int status = builder.start().waitFor();
        return status == 0 ? "" : "status " + status + ": " + Files.readString(log);
    }

    /** Empty if Quorate gets in. */
    String refusal() throws InterruptedException {
        return refusal(SshSettings.of("target"), SshQuestions.nobody());
    }

    String refusal(SshSettings settings, SshQuestions operator) throws InterruptedException {
        return refusal(settings, operator, environment);
    }

    String refusalWithoutOpenSsh() throws InterruptedException {
        Map<String, String> without = new HashMap<>(environment);
        without.put("PATH", home.resolve("no-programs").toString());
        return refusal(SshSettings.of("target"), SshQuestions.nobody(), without);
    }

    private static String refusal(SshSettings settings, SshQuestions operator, Map<String, String> environment)
            throws InterruptedException {
        try (SshHosts hosts = new SshHosts(operator, environment, LoopbackLogin.LIMITS)) {
            hosts.host(settings).run(ShellCommand.reads("true")).orThrow();
            return "";
        } catch (OperatorException e) {
            return e.failure().what() + "\n" + e.failure().hint();
        }
    }
}
