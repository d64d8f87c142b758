package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobLocal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The sudo passwords given with command lines, each kept while its line runs, and the hosts on which that line cannot become root.
 * What the hosts have said about a password is kept for all lines and jobs.
 */
public final class SudoPasswords {

    private final Map<List<String>, SudoPassword> tried = new ConcurrentHashMap<>();
    private final JobLocal<List<Given>> given = new JobLocal<>(CopyOnWriteArrayList::new);
    private final JobLocal<Map<String, OperatorException>> refusals = new JobLocal<>(ConcurrentHashMap::new);
    private final JobLocal<Set<String>> givenUp = new JobLocal<>(ConcurrentHashMap::newKeySet);

    /**
     * A password given with a command line.
     *
     * @param origin where it comes from, as in {@code the password of FILE}
     */
    public record Given(char[] secret, String origin) {
        @Override
        public String toString() {
            return "the password from " + origin;
        }
    }

    /** The work of a command line. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    /** Runs {@code work}, with {@code password} for hosts whose sudo asks for one. */
    public void during(Optional<Given> password, Work work) throws Exception {
        refusals.get().clear();
        givenUp.get().clear();
        password.ifPresent(given.get()::add);
        try {
            work.run();
        } finally {
            password.ifPresent(given.get()::remove);
        }
    }

    SudoPassword of(String user, char[] secret) {
        return tried.computeIfAbsent(List.of(user, new String(secret)), _ -> new SudoPassword(secret));
    }

    void giveUp(String user) {
        givenUp.get().add(user);
    }

    boolean gaveUp(String user) {
        return givenUp.get().contains(user);
    }

    List<Given> given() {
        return List.copyOf(given.get());
    }

    /** @throws OperatorException with the earlier refusal, if sudo of {@code hop} refused before */
    void requireUntried(SshHop hop) {
        OperatorException refusal = refusals.get().get(hop.toString());
        if (refusal != null) {
            throw new OperatorException(refusal.failure());
        }
    }

    OperatorException refused(SshHop hop, OperatorException refusal) {
        refusals.get().put(hop.toString(), refusal);
        return refusal;
    }
}
