package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.schmizz.sshj.SSHClient;

/** The ways to log in, and the settings that turn them off. */
enum LoginMethod {
    PUBLIC_KEY("publickey", "PubkeyAuthentication"),
    PASSWORD("password", "PasswordAuthentication"),
    KEYBOARD("keyboard-interactive", "KbdInteractiveAuthentication");

    private final String protocolName;
    private final String keyword;

    LoginMethod(String protocolName, String keyword) {
        this.protocolName = protocolName;
        this.keyword = keyword;
    }

    boolean isOfferedTo(SSHClient client) {
        return client.getUserAuth().getAllowedMethods().contains(protocolName);
    }

    /** The setting that forbids this method; empty if none does. */
    Optional<String> turnedOffBy(SshOptions options) {
        if (options.is(keyword.toLowerCase(Locale.ROOT), "no")) {
            return Optional.of(keyword + " no");
        }
        return options.value("preferredauthentications")
                .filter(list -> !List.of(list.split(",")).contains(protocolName))
                .map("PreferredAuthentications "::concat);
    }

    /** The end of a hint after a refused login: the settings that kept a method from being tried. */
    static String untried(SSHClient client, SshOptions options) {
        Set<String> limits = new LinkedHashSet<>();
        Stream.of(values())
                .filter(method -> method.isOfferedTo(client))
                .forEach(method -> method.turnedOffBy(options).ifPresent(limits::add));
        if (options.is("identitiesonly", "yes")) {
            limits.add("IdentitiesOnly yes");
        }
        return (limits.isEmpty() ? "" : "; ~/.ssh/config restricts the login with " + String.join(" and ", limits))
                + (options.undecided().isEmpty()
                        ? ""
                        : "; only ssh can evaluate " + String.join(" and ", options.undecided()));
    }

    /** Whether the operator has a means that only ssh can use, and would use before a password. */
    static boolean needsOpenSsh(SSHClient client, SshHop hop) throws InterruptedException {
        SshOptions options = hop.options();
        Collection<String> offered = client.getUserAuth().getAllowedMethods();
        boolean hardware = options.enabled("pkcs11provider").isPresent()
                || hop.identities().stream().anyMatch(KeyFile::isSecurityKey);
        return (hardware && PUBLIC_KEY.isOfferedTo(client))
                || (offered.contains("hostbased") && options.is("hostbasedauthentication", "yes"))
                || (offered.contains("gssapi-with-mic") && options.is("gssapiauthentication", "yes") && hasTicket(hop));
    }

    /** Whether the operator has a key in a module, or of a type that only ssh knows. */
    static boolean hasKeyForOpenSsh(SshHop hop) {
        return hop.options().enabled("pkcs11provider").isPresent()
                || hop.identities().stream().anyMatch(KeyFile::hasUnknownType);
    }

    /** Whether ssh could try anything that the built-in client has not. */
    static boolean openSshHasMore(SSHClient client, SshHop hop) throws InterruptedException {
        return needsOpenSsh(client, hop)
                || hasKeyForOpenSsh(hop)
                || !hop.options().undecided().isEmpty()
                || hop.options().allows("pubkeyacceptedalgorithms", "ssh-rsa"); // a signature with SHA-1
    }

    private static boolean hasTicket(SshHop hop) throws InterruptedException {
        try {
            return HelperProgram.run(List.of("klist", "-s"), hop.tokens().environment())
                            .status()
                    == 0;
        } catch (IOException _) { // Kerberos is not installed
            return false;
        }
    }
}
