package dev.quorate.adapter.remote.ssh;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options with which the system's ssh connects to one server. It reads no configuration file: that could relax the check of
 * the host key, open ports, or add keys to those that the operator has named.
 */
record OpenSshArguments(SshHop hop, SshLimits limits) {

    private static final Pattern PASSED_ON =
            Pattern.compile("addressfamily|bind(address|interface)|ciphers|macs|kexalgorithms"
                    + "|compression|(pubkey|password|kbdinteractive|hostbased|gssapi)authentication|preferredauthentications"
                    + "|(pubkey|hostbased)acceptedalgorithms|kbdinteractivedevices|(pkcs11|securitykey)provider|requiredrsasize"
                    + "|gssapi(delegatecredentials|trustdns|clientidentity|serveridentity)|usekeychain");

    /** @param knownHosts the only source of host keys */
    List<String> common(Path knownHosts) {
        List<String> words = new ArrayList<>(List.of(
                "-F/dev/null",
                "-NT",
                "-oStrictHostKeyChecking=yes",
                "-oUserKnownHostsFile=" + knownHosts,
                "-oGlobalKnownHostsFile=/dev/null",
                // Stops an ssh before 8.5, in which a server's prompt can pass for the question for a passphrase.
                "-oKnownHostsCommand=none",
                "-oUpdateHostKeys=no",
                "-oIdentityFile=none",
                "-oConnectTimeout=" + Math.max(1, hop.timeout(limits.connect()).toSeconds()),
                "-oServerAliveInterval=" + limits.keepAlive().toSeconds()));
        hop.options().words().keySet().stream()
                .filter(PASSED_ON.asMatchPredicate())
                .forEach(keyword ->
                        hop.options().enabled(keyword).ifPresent(value -> words.add(option(keyword, value))));
        words.addAll(List.of("-l", hop.user(), "-p", Integer.toString(hop.port()), "--", hop.address()));
        return words;
    }

    List<String> identities() {
        List<String> words = new ArrayList<>();
        hop.identities().forEach(file -> words.add(file("IdentityFile", file)));
        hop.files("certificatefile").forEach(file -> words.add(file("CertificateFile", file)));
        words.add(LoginKeys.agent(hop)
                .map(agent -> file("IdentityAgent", agent.socket()))
                .orElse("-oIdentityAgent=none"));
        words.add("-oIdentitiesOnly=" + (hop.identitiesOnly() ? "yes" : "no"));
        return words;
    }

    /** Asks for host keys of these types, in this order, as far as the configuration allows them. */
    String hostKeyAlgorithms(Stream<String> types) {
        return types.flatMap(type -> KeyBlobs.algorithms(type).stream())
                .filter(algorithm -> hop.options().allows("hostkeyalgorithms", algorithm))
                .distinct()
                .collect(Collectors.joining(",", "-oHostKeyAlgorithms=", ""));
    }

    private static String file(String keyword, Path file) {
        return option(keyword, file.toString().replace("%", "%%"));
    }

    private static String option(String keyword, String value) {
        return "-o%s=\"%s\"".formatted(keyword, value.replace("\\", "\\\\").replace("\"", "\\\""));
    }
}
