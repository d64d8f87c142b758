package dev.quorate.model.spec;

import dev.quorate.adapter.remote.ssh.Sudo;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * How to connect to the hosts. For empty settings, {@code ~/.ssh/config} and the defaults of SSH apply.
 *
 * @param identities private key files, tried in order
 * @param jump the jump host to connect through, as {@code user@host:port}
 * @param acceptNew whether an unknown host key is accepted and remembered; a changed key is never accepted
 */
public record SshSpec(
        Optional<String> user,
        OptionalInt port,
        List<Path> identities,
        Optional<String> jump,
        Optional<Sudo> sudo,
        Optional<Path> knownHosts,
        Optional<Boolean> acceptNew) {

    /** The regular expression for a user name. */
    public static final String USER_NAME = "[A-Za-z0-9_][A-Za-z0-9_.@+-]*";

    public static final SshSpec UNSET = new SshSpec(
            Optional.empty(),
            OptionalInt.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    public static final SshSpec DEFAULT = UNSET;

    public SshSpec {
        identities = List.copyOf(identities);
    }

    /** These settings, overridden by those that are set in {@code over}. */
    public SshSpec overlaidBy(SshSpec over) {
        return new SshSpec(
                over.user.or(() -> user),
                over.port.isPresent() ? over.port : port,
                over.identities.isEmpty() ? identities : over.identities,
                over.jump.or(() -> jump),
                over.sudo.or(() -> sudo),
                over.knownHosts.or(() -> knownHosts),
                over.acceptNew.or(() -> acceptNew));
    }

    public SshSpec withUser(String newUser) {
        return new SshSpec(Optional.of(newUser), port, identities, jump, sudo, knownHosts, acceptNew);
    }

    public SshSpec withIdentities(List<Path> keys) {
        return new SshSpec(user, port, keys, jump, sudo, knownHosts, acceptNew);
    }

    /** These settings, but with unknown host keys accepted and remembered. */
    public SshSpec acceptingNew() {
        return new SshSpec(user, port, identities, jump, sudo, knownHosts, Optional.of(true));
    }

    public SshSpec withoutSudo() {
        return new SshSpec(user, port, identities, jump, Optional.of(Sudo.NONE), knownHosts, acceptNew);
    }

    public SshSpec withPort(int newPort) {
        return new SshSpec(user, OptionalInt.of(newPort), identities, jump, sudo, knownHosts, acceptNew);
    }
}
