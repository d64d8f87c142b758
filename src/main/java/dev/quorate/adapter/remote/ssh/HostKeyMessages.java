package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import java.util.Locale;

/** The questions and error messages about host keys. */
final class HostKeyMessages {

    private HostKeyMessages() {}

    static String question(SshHop hop, HostKey key) {
        return "The host key of %s is not known: %s. %sDo you trust this key?"
                .formatted(hop, key, hop.ignoredSettings().isEmpty() ? "" : "(" + ignoredSettings(hop) + ".) ");
    }

    static String question(SshHop hop, SeenHostKey seen) {
        return seen.certificateFault()
                        .map(fault -> "%s: %s. ".formatted(hop.name(), fault))
                        .orElse("")
                + question(hop, seen.key());
    }

    /** Tells operators who turned off host key checks in {@code ~/.ssh/config} why they are asked. */
    private static String ignoredSettings(SshHop hop) {
        return "quorate always checks host keys, although ~/.ssh/config sets "
                + String.join(" and ", hop.ignoredSettings());
    }

    private static String hint(String what, SshHop hop) {
        return hop.ignoredSettings().isEmpty() ? what : what + "; " + ignoredSettings(hop);
    }

    static Failure unknown(SshHop hop, HostKey key) {
        return new Failure(
                "the host key of %s is not known: %s%s"
                        .formatted(hop, key, hop.strict() ? ", and StrictHostKeyChecking is yes" : ""),
                hint(
                        ("compare each fingerprint with the output of 'ssh-keygen -lf /etc/ssh/ssh_host_%s_key.pub'"
                                                + " on that host, ")
                                        .formatted(key.shortType().toLowerCase(Locale.ROOT))
                                + "then trust all the keys at once: run 'host trust' with the same --hosts or --file as this"
                                + " command",
                        hop),
                ExitCode.BAD_CONNECTION);
    }

    /** @param name under which the other key is known */
    static Failure changed(SshHop hop, HostKey key, String name, KnownHosts.Match.Changed known) {
        String remedy = known.file().equals(KnownHostsCommand.SOURCE)
                ? "update the source of that command"
                : "remove the old key: ssh-keygen -f %s -R '%s'".formatted(known.file(), name);
        return new Failure(
                "the host key of %s has changed: the host now presents %s, but line %d of %s has a different key"
                        .formatted(hop, key, known.line(), known.file()),
                hint("this may be a man-in-the-middle attack. If the host was reinstalled, " + remedy, hop),
                ExitCode.BAD_CONNECTION);
    }

    /** @param key the host's own, or the one that signed its certificate */
    static Failure revoked(SshHop hop, HostKey key, String where) {
        return new Failure(
                "the host key of %s is revoked in %s: %s".formatted(hop, where, key),
                "do not log in to this host; find out why it presents a revoked key",
                ExitCode.BAD_CONNECTION);
    }

    static Failure forbidden(SshHop hop, String property, String keyword) {
        return new Failure(
                "the host key of %s has %s, which %s does not allow".formatted(hop, property, keyword),
                "install another key on the host, or change %s in ~/.ssh/config".formatted(keyword),
                ExitCode.BAD_CONNECTION);
    }
}
