package dev.quorate.adapter.remote.ssh;

import java.nio.file.Path;
import java.util.List;

/**
 * One server on the route to a host; the last one is the host itself.
 *
 * @param name for messages
 * @param identities private key files, tried in order
 * @param identitiesOnly whether to try no other keys
 * @param knownHosts the files with host keys; new keys are added to the first
 * @param unheeded settings of {@code ~/.ssh/config} that turn off host key checks; the keys are checked all the same
 */
record SshHop(
        String name,
        String address,
        int port,
        String user,
        List<Path> identities,
        boolean identitiesOnly,
        List<Path> knownHosts,
        boolean acceptNew,
        List<String> unheeded) {

    /** {@code user@address}, or {@code user@[address]:port} if the port is not 22. */
    String login() {
        return user + "@" + place();
    }

    /** The address as {@code known_hosts} writes it: {@code host} or {@code [host]:port}. */
    String place() {
        return port == 22 ? address : "[" + address + "]:" + port;
    }

    /** The name and the login, for messages. */
    @Override
    public String toString() {
        return "%s (%s)".formatted(name, login());
    }
}
