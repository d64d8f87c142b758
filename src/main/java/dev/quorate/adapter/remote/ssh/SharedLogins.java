package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.job.CommandNotes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** The logins that are not repeated, because they need a second factor or the system's ssh. */
final class SharedLogins implements AutoCloseable {

    private final Map<List<Account>, Server> servers = new ConcurrentHashMap<>();

    /** Neither the operator's name for a host nor the use of sudo makes another login. */
    private record Account(String login, String knownAs, List<Path> knownHosts, Optional<String> proxy) {
        static Account of(SshHop hop) {
            return new Account(
                    hop.login(),
                    hop.knownAs(),
                    hop.knownHosts(),
                    hop.options().enabled("proxycommand").map(hop.tokens()::line));
        }
    }

    Server at(List<SshHop> route) {
        return servers.computeIfAbsent(route.stream().map(Account::of).toList(), _ -> new Server());
    }

    @Override
    public void close() {
        servers.values().forEach(server -> server.keep(Optional.empty()));
        servers.clear();
    }

    /** What earlier logins to one server have left. */
    static final class Server {

        private final ReentrantLock turn = new ReentrantLock();
        private Optional<SshLogin> kept = Optional.empty();
        private Optional<Object> command = Optional.empty();
        private Optional<Failure> refusal = Optional.empty();
        private boolean attended;

        /** Held during a login, so that a second one can wait for its result. */
        ReentrantLock turn() {
            return turn;
        }

        /** The caller must close it. */
        synchronized Optional<SshLogin> take() {
            return kept.filter(SshLogin::alive).map(SshLogin::hold);
        }

        synchronized void keep(Optional<SshLogin> login) {
            kept.ifPresent(SshLogin::close);
            kept = login.map(SshLogin::hold);
        }

        /** A refusal holds for the rest of the command: servers count failures, and the operator has answered already. */
        synchronized void refuse(Failure failure, boolean withOperator) {
            attended = withOperator;
            command = CommandNotes.command();
            refusal = Optional.of(failure);
        }

        synchronized Optional<Failure> refusal(boolean withOperator) {
            return (attended || !withOperator) && command.isPresent() && command.equals(CommandNotes.command())
                    ? refusal
                    : Optional.empty();
        }
    }
}
