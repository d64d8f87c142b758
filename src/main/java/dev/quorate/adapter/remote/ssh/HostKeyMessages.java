package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import java.util.Locale;

/** The questions and error messages about host keys. */
final class HostKeyMessages {

    private HostKeyMessages() {}

    static String question(SshHop stop, HostKey key) {
        return "The host key of %s is not known: %s. %sIs it the right one?"
                .formatted(stop, key, stop.unheeded().isEmpty() ? "" : "(" + unheeded(stop) + ".) ");
    }

    static String question(SshHop stop, SeenHostKey seen) {
        return seen.certificateFault()
                        .map(fault -> "%s: %s. ".formatted(stop.name(), fault))
                        .orElse("")
                + question(stop, seen.key());
    }

    /** Tells operators who turned off host key checks in {@code ~/.ssh/config} why they are asked. */
    private static String unheeded(SshHop stop) {
        return "host keys are always checked, whatever ~/.ssh/config says by " + String.join(" and ", stop.unheeded());
    }

    private static String hint(String what, SshHop stop) {
        return stop.unheeded().isEmpty() ? what : what + "; " + unheeded(stop);
    }

    static Failure unknown(SshHop stop, HostKey key) {
        return new Failure(
                "the host key of %s is not known: %s%s"
                        .formatted(stop, key, stop.strict() ? ", and StrictHostKeyChecking is yes" : ""),
                hint(
                        "compare each with what 'ssh-keygen -lf /etc/ssh/ssh_host_%s_key.pub' shows on its host, "
                                        .formatted(key.shortType().toLowerCase(Locale.ROOT))
                                + "then trust them at once: 'host trust' with the --hosts or --file of this line",
                        stop),
                ExitCode.BAD_CONNECTION);
    }

    /** @param name under which the other key is known */
    static Failure changed(SshHop stop, HostKey key, String name, KnownHosts.Match.Changed known) {
        String remedy = known.file().equals(KnownHostsCommand.SOURCE)
                ? "update the source of that command"
                : "remove the line: ssh-keygen -f %s -R '%s'".formatted(known.file(), name);
        return new Failure(
                "the host key of %s has changed: it now shows %s, line %d of %s has another"
                        .formatted(stop, key, known.line(), known.file()),
                hint("this may be a man-in-the-middle attack. If the host was reinstalled, " + remedy, stop),
                ExitCode.BAD_CONNECTION);
    }

    /** @param key the host's own, or the one that signed its certificate */
    static Failure revoked(SshHop stop, HostKey key, String where) {
        return new Failure(
                "the host key of %s is revoked in %s: %s".formatted(stop, where, key),
                "do not log in there; find out who shows a key that was withdrawn",
                ExitCode.BAD_CONNECTION);
    }

    static Failure forbidden(SshHop stop, String property, String keyword) {
        return new Failure(
                "the host key of %s has %s, which %s does not allow".formatted(stop, property, keyword),
                "give the host another key, or change %s in ~/.ssh/config".formatted(keyword),
                ExitCode.BAD_CONNECTION);
    }
}
