package dev.quorate.adapter.remote.ssh;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One server on the route to a host; the last one is the host itself.
 *
 * @param settings what the command line and the cluster file say
 * @param tokens what {@code ~/.ssh/config} adds
 */
record SshHop(SshSettings settings, SshTokens tokens, boolean jumpHost) {

    private static final List<String> DEFAULT_IDENTITIES =
            List.of("id_ed25519", "id_ecdsa", "id_rsa", "id_ed25519_sk", "id_ecdsa_sk");

    /** For messages. */
    String name() {
        return settings.name();
    }

    String address() {
        return tokens.address();
    }

    int port() {
        return tokens.port();
    }

    String user() {
        return tokens.user();
    }

    SshOptions options() {
        return tokens.options();
    }

    /** The files that a setting names. */
    List<Path> files(String keyword) {
        return options().all(keyword).stream()
                .filter(word -> !word.equalsIgnoreCase("none") && !word.equals("/dev/null"))
                .map(tokens::path)
                .toList();
    }

    /**
     * Key files, in order. Those that the operator named replace those of the configuration, except for a jump host, which
     * may have its own.
     */
    List<Path> identities() {
        if (!settings.identities().isEmpty() && !jumpHost) {
            return settings.identities();
        }
        Stream<Path> configured = options().all("identityfile").isEmpty()
                ? DEFAULT_IDENTITIES.stream()
                        .map(name -> tokens.path("~/.ssh/" + name))
                        .filter(file -> Files.exists(file) || Files.exists(Path.of(file + ".pub")))
                : files("identityfile").stream();
        return Stream.concat(settings.identities().stream(), configured)
                .distinct()
                .toList();
    }

    /** Whether the agent's other keys are left out. */
    boolean identitiesOnly() {
        return (!settings.identities().isEmpty() && !jumpHost) || options().is("identitiesonly", "yes");
    }

    /** Whether an unknown host key is remembered without a question. */
    boolean acceptNew() {
        return settings.acceptNew() || options().is("stricthostkeychecking", "accept-new");
    }

    /** Whether an unknown host key is refused without a question. */
    boolean strict() {
        return !settings.acceptNew() && options().is("stricthostkeychecking", "yes");
    }

    /** The operator's files of host keys; new keys are added to the first. Empty only if no key may be added. */
    List<Path> knownHosts() {
        if (settings.knownHosts().isPresent()) {
            return List.of(settings.knownHosts().get());
        }
        List<Path> configured = files("userknownhostsfile");
        return !configured.isEmpty() || (hasNoKnownHosts() && strict())
                ? configured
                : List.of(tokens.path("~/.ssh/known_hosts"), tokens.path("~/.ssh/known_hosts2"));
    }

    private boolean hasNoKnownHosts() {
        return !options().all("userknownhostsfile").isEmpty()
                && files("userknownhostsfile").isEmpty();
    }

    /** Settings that let ssh accept a host key that no file has. The keys are checked all the same. */
    List<String> ignoredSettings() {
        List<String> ignoredSettings = new ArrayList<>();
        if (options().is("stricthostkeychecking", "no")) {
            ignoredSettings.add("StrictHostKeyChecking no");
        }
        if (hasNoKnownHosts() && !strict()) {
            ignoredSettings.add(
                    "UserKnownHostsFile " + options().all("userknownhostsfile").getFirst());
        }
        Stream.of("NoHostAuthenticationForLocalhost", "VerifyHostKeyDNS", "GSSAPIKeyExchange")
                .filter(name -> options().is(name.toLowerCase(Locale.ROOT), "yes"))
                .forEach(name -> ignoredSettings.add(name + " yes"));
        return ignoredSettings;
    }

    /** How long to wait for an answer: {@code standard}, or ConnectTimeout if that is longer. */
    Duration timeout(Duration standard) {
        return options()
                .value("connecttimeout")
                .filter(word -> word.matches("\\d{1,5}"))
                .map(word -> Duration.ofSeconds(Long.parseLong(word)))
                .filter(configured -> configured.compareTo(standard) > 0)
                .orElse(standard);
    }

    /** {@code user@address}, or {@code user@[address]:port} if the port is not 22. */
    String login() {
        return user() + "@" + place();
    }

    /** The words with which the operator's ssh reaches this server. */
    String sshArguments() {
        return settings.jump().map(jump -> "-J " + jump + " ").orElse("")
                + (settings.port().isPresent() ? "-p " + port() + " " : "")
                + settings.user().map(user -> user + "@").orElse("")
                + settings.destination();
    }

    /** The address as {@code known_hosts} writes it: {@code host} or {@code [host]:port}. */
    String place() {
        return place(address());
    }

    String place(String host) {
        return port() == 22 ? host : "[" + host + "]:" + port();
    }

    /** The name of the server's keys in {@code known_hosts}. */
    String knownAs() {
        return options().enabled("hostkeyalias").orElseGet(this::place);
    }

    /** The name and the login, for messages. */
    @Override
    public String toString() {
        return "%s (%s)".formatted(name(), login());
    }
}
