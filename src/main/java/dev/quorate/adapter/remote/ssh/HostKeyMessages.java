package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;

/** The questions and error messages about host keys. */
final class HostKeyMessages {

    private HostKeyMessages() {}

    static String question(SshHop stop, HostKey key) {
        return "The host key of %s is not known: %s. %sIs it the right one?"
                .formatted(stop, key, stop.unheeded().isEmpty() ? "" : "(" + unheeded(stop) + ".) ");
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
                "the host key of %s is not known: %s".formatted(stop, key),
                hint(
                        "compare each with what 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub' shows on its host, "
                                + "then trust them at once: 'host trust' with the --hosts or --file of this line",
                        stop),
                ExitCode.BAD_CONNECTION);
    }

    static Failure changed(SshHop stop, HostKey key, KnownHosts.Match.Changed known) {
        return new Failure(
                "the host key of %s has changed: it now shows %s, line %d of %s has another"
                        .formatted(stop, key, known.line(), known.file()),
                hint(
                        "this may be a man-in-the-middle attack. If the host was reinstalled, remove the line: ssh-keygen -f %s -R '%s'"
                                .formatted(known.file(), stop.place()),
                        stop),
                ExitCode.BAD_CONNECTION);
    }

    static Failure revoked(SshHop stop, HostKey key, KnownHosts.Match.Revoked known) {
        return new Failure(
                "the host key of %s is revoked in line %d of %s: %s".formatted(stop, known.line(), known.file(), key),
                "do not log in there; find out who shows a key that was withdrawn",
                ExitCode.BAD_CONNECTION);
    }
}
