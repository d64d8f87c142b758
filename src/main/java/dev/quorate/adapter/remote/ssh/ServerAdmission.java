package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.security.PublicKey;
import java.util.Optional;
import net.schmizz.sshj.SSHClient;

/** Reaches one server and checks its host key, in the same way whichever client logs in afterwards. */
record ServerAdmission(SshHop hop, Optional<SshLogin> jump, Clients clients, SshLimits limits) {

    /** @throws OperatorException unless the key is trusted, or the operator trusts it now */
    ServerContact reach(Secrets secrets) throws InterruptedException {
        ServerContact first = contact(hop.acceptNew());
        if (first.trusted()) {
            return first;
        }
        admit(new TrustedKeys(hop).check(first.key()), secrets);
        ServerContact second = contact(false);
        if (!second.trusted()) {
            new TrustedKeys(hop).check(second.key()).requireKnown();
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "two checks of the host key of %s gave different results".formatted(hop),
                    Hint.AGAIN);
        }
        return second;
    }

    /** A certificate that is not accepted may be for a key of another type than the known one, which the server has too. */
    ServerContact contact(boolean acceptNew) throws InterruptedException {
        TrustedKeys trusted = new TrustedKeys(hop);
        ServerContact contact = handshake(new HostKeyCheck(trusted, trusted.algorithms(true), acceptNew));
        if (!contact.trusted()
                && contact.key().authority().isPresent()
                && trusted.check(contact.key()).standing() == SeenHostKey.Standing.CHANGED) {
            ServerContact bare = handshake(new HostKeyCheck(trusted, trusted.algorithms(false), false));
            return bare.trusted() ? bare : contact;
        }
        return contact;
    }

    private ServerContact handshake(HostKeyCheck check) throws InterruptedException {
        try {
            Optional<SSHClient> client = new SshHandshake(clients, hop, limits).open(check, jump);
            return new ServerContact(check.seen().orElseThrow(), client.isPresent(), client);
        } catch (OperatorException e) {
            if (!ConnectFailure.lacksAlgorithm(e.getCause())) {
                throw e;
            }
            return withOpenSsh(check, e);
        }
    }

    private ServerContact withOpenSsh(HostKeyCheck check, OperatorException ofSshj) throws InterruptedException {
        try {
            PublicKey key = openSsh()
                    .orElseThrow(() -> ofSshj)
                    .hostKey(check.findExistingAlgorithms(hop.address(), hop.port()));
            return new ServerContact(
                    new PresentedKey(key), check.verify(hop.address(), hop.port(), key), Optional.empty());
        } catch (IOException e) {
            Interruptions.rethrow(e);
            throw new OperatorException(ConnectFailure.ofBoth(ofSshj.failure(), e), e);
        }
    }

    Optional<OpenSsh> openSsh() {
        return OpenSsh.to(hop, jump, limits);
    }

    private void admit(SeenHostKey seen, Secrets secrets) throws InterruptedException {
        if (seen.standing() == SeenHostKey.Standing.UNKNOWN && (hop.acceptNew() || operatorTrusts(seen, secrets))) {
            seen.remember();
        } else {
            seen.requireKnown();
        }
    }

    private boolean operatorTrusts(SeenHostKey seen, Secrets secrets) throws InterruptedException {
        return !hop.strict() && secrets.person() && secrets.agrees(HostKeyMessages.question(hop, seen));
    }
}
