package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.List;

/** Finds out why a server rejects a key that is in {@code authorized_keys}. */
record KeyRejection(Host host) {

    private static final ShellScript INSPECT = ShellScript.file("login-files", "inspect ~/.ssh");

    private static final int OTHERS_WRITE = 0022;

    /**
     * With {@code StrictModes}, sshd requires that nobody else can write to {@code authorized_keys} and the directories above
     * it (sshd_config(5)).
     */
    OperatorException failure() throws InterruptedException {
        List<String> lines = host.run(INSPECT.reads()).text().lines().toList();
        List<String> faults = new ArrayList<>();
        for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
            fault(lines.getFirst(), line.split(" ", 3), faults);
        }
        if (faults.isEmpty()) {
            return failure(
                    "sshd rejects the key",
                    "on the host, check PubkeyAuthentication, AuthorizedKeysFile and AllowUsers in"
                            + " /etc/ssh/sshd_config, and any options before the key in ~/.ssh/authorized_keys");
        }
        return failure(
                "sshd rejects the key while " + String.join(" and ", faults),
                "fix the permissions on the host with chmod go-w or chown, or change StrictModes in its"
                        + " sshd_config");
    }

    private static void fault(String user, String[] found, List<String> faults) {
        if ((Integer.parseInt(found[0], 8) & OTHERS_WRITE) != 0) {
            faults.add("%s is writable by other users (mode %s)".formatted(found[2], found[0]));
        }
        if (!found[1].equals(user) && !found[1].equals("root")) {
            faults.add("%s is owned by %s".formatted(found[2], found[1]));
        }
    }

    private OperatorException failure(String why, String hint) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the key is in ~/.ssh/authorized_keys on %s, but the login fails: %s".formatted(host.name(), why),
                hint);
    }
}
