package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.environment.UserHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the settings of a host. {@code ssh -G} resolves them where OpenSSH is installed, so every {@code Match} and
 * {@code Include} means what it means to {@code ssh}. {@link SshConfig} reads them where it is not, or where it fails.
 */
final class SshConfigResolver {

    /** Given to {@code ssh -G} as the first identity, so that it does not add its default ones. */
    private static final String NO_IDENTITY = "/dev/null";

    private static final Pattern DEFAULT_KNOWN_HOSTS = Pattern.compile("(.*/\\.ssh/known_hosts) \\1[2]");
    private static final Pattern SPECIAL_IN_INCLUDE = Pattern.compile("[*?\\[\"\\\\%$\\n]");

    private final Map<String, String> environment;
    private final Path home;
    private final SshConfig config;

    SshConfigResolver(Map<String, String> environment) {
        this.environment = environment;
        home = UserHome.of(environment);
        config = new SshConfig(home);
    }

    SshTokens resolve(SshSettings host) throws InterruptedException {
        Map<String, String> given = new LinkedHashMap<>();
        host.user().ifPresent(user -> given.put("user", user));
        host.port().ifPresent(port -> given.put("port", Integer.toString(port)));
        host.jump().ifPresent(jump -> given.put("proxyjump", jump));
        return tokens(host.destination(), options(host, given));
    }

    private SshTokens tokens(String typed, SshOptions options) {
        return new SshTokens(environment, typed, options, home);
    }

    private SshOptions options(SshSettings host, Map<String, String> given) throws InterruptedException {
        String typed = host.destination();
        Optional<Path> ssh = HelperProgram.find("ssh", environment);
        if (ssh.isEmpty()) {
            return config.lookUp(typed, given, "OpenSSH is not installed; install the OpenSSH client");
        }
        if (!SshTokens.arePlain(typed, host.user())) { // Match exec would hand them to a shell
            return config.lookUp(
                    typed,
                    given,
                    "use a host name and user name without special characters, so that they can be passed to ssh");
        }
        Map<String, List<List<String>>> written = config.everyLine(); // first, because ssh has no limit on includes
        HelperProgram.Ended answer = ask(ssh.get(), typed, given);
        if (answer.status() != 0 || !answer.output().contains("\nhostname ")) {
            return config.lookUp(typed, given, "'ssh -G %s' failed: %s".formatted(typed, answer.reason()));
        }
        return parse(answer.output(), typed, given, written);
    }

    /** ssh takes the home directory from the user database, so it must be shown the files if {@code HOME} is another. */
    private HelperProgram.Ended ask(Path ssh, String typed, Map<String, String> given) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(ssh.toString(), "-G", "-T", "-oIdentityFile=" + NO_IDENTITY));
        given.forEach((keyword, value) -> command.add("-o" + keyword + "=" + value.replace(" ", "")));
        try {
            if (home.equals(accountHome())) {
                return run(command, typed);
            }
            if (SPECIAL_IN_INCLUDE.matcher(home.toString()).find()) {
                command.add("-F" + (Files.exists(config.file()) ? config.file() : SshConfig.SYSTEM));
                return run(command, typed);
            }
            Path both = Files.createTempFile("quorate-ssh-config", "");
            try {
                Files.write(both, List.of("Include \"" + config.file() + "\"", "Include " + SshConfig.SYSTEM));
                command.add("-F" + both);
                return run(command, typed);
            } finally {
                Files.delete(both);
            }
        } catch (IOException e) {
            return new HelperProgram.Ended(1, "", String.valueOf(e.getMessage()));
        }
    }

    private HelperProgram.Ended run(List<String> command, String typed) throws IOException, InterruptedException {
        return HelperProgram.run(
                Stream.concat(command.stream(), Stream.of("--", typed)).toList(), environment);
    }

    private static Path accountHome() {
        return UserHome.of(Map.of());
    }

    private SshOptions parse(
            String printed, String typed, Map<String, String> given, Map<String, List<List<String>>> written) {
        Map<String, List<String>> words = new LinkedHashMap<>();
        for (String line : printed.lines().toList()) {
            String[] parts = line.split(" ", 2);
            if (parts.length == 2 && !line.equals("identityfile " + NO_IDENTITY)) {
                words.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
            }
        }
        given.forEach((keyword, value) -> words.put(keyword, List.of(value)));
        words.computeIfPresent("hostname", (_, names) -> List.of(literal(names.getFirst())));
        words.computeIfPresent("controlpath", (_, paths) -> List.of(literal(paths.getFirst())));
        SshOptions options = new SshOptions(words, List.of());
        SshTokens ofSsh = tokens(typed, options).withHome(accountHome());
        for (String keyword :
                List.of("userknownhostsfile", "globalknownhostsfile", "identityagent", "revokedhostkeys")) {
            options.value(keyword)
                    .ifPresent(value -> words.put(
                            keyword,
                            asWritten(value, written.getOrDefault(keyword, List.of()), ofSsh)
                                    .orElseGet(() -> asPrinted(keyword, value))));
        }
        return options;
    }

    /**
     * {@code ssh -G} prints paths without their quotes, and with its own idea of {@code ~}. The line that they came from has
     * both right.
     */
    private static Optional<List<String>> asWritten(String printed, List<List<String>> lines, SshTokens ofSsh) {
        return lines.stream()
                .filter(line -> printed.equals(String.join(" ", line))
                        || printed.equals(line.stream()
                                .map(word -> ofSsh.word(word, Map.of()))
                                .collect(Collectors.joining(" "))))
                .findFirst();
    }

    private static List<String> asPrinted(String keyword, String printed) {
        if (keyword.equals("userknownhostsfile")
                && DEFAULT_KNOWN_HOSTS.matcher(printed).matches()) {
            return List.of();
        }
        return keyword.endsWith("file") ? List.of(literal(printed).split(" ")) : List.of(literal(printed));
    }

    private static String literal(String text) {
        return text.replace("%", "%%");
    }
}
