package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.cluster.advice.Action;
import dev.quorate.feature.rescue.disasters.Clients.Write;
import dev.quorate.feature.rescue.disasters.Report.Step;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Judges a rescue with clients that are not ours.
 *
 * <ol>
 *   <li>At most three advised lines lead to one cluster that takes writes, or {@code recover} names what only a person can do.
 *   <li>Every acknowledged write that an undamaged file had is there, and other loss is within what was stated.
 *   <li>The revision did not fall, and each watcher got every event or an error.
 *   <li>No command said "healthy" while a write failed or acknowledged data was missing, or after a hash had timed out.
 *   <li>The old files are still there, unchanged: see {@link OldFiles}.
 *   <li>A cause that is stated as a fact is one that was injected: see {@link StatedCauses}.
 *   <li>{@code status}, {@code doctor} and {@code recover} name an unfinished operation, with the ways to end it: see {@link Halfway}.
 *   <li>Advice does what it said and no more: see {@link Installations}.
 *   <li>A client that was served is still served, unless a question said otherwise: see {@link FormerClient}.
 *   <li>When the operation has been finished or abandoned, the hosts are as the cluster file says.
 *   <li>An unapplied edit changes nothing: see {@link Draft}.
 *   <li>No advice starts a member that a recovery has excluded: see {@link ReturningHosts}.
 * </ol>
 */
final class Rules {

    private static final int MAX_LINES = 3;

    /** A busy machine makes single calls time out. */
    private static final int TRIES = 4;

    /** These begin a new history, whose revision etcd 3.4 cannot raise. */
    private static final Set<Action> REPLACE_DATA = Set.of(
            Action.FORCE_NEW_CLUSTER,
            Action.FORCE_FROM_MEMBER,
            Action.RESTORE,
            Action.RESTORE_ON_NEW_HOSTS,
            Action.CONTINUE_RECOVERY);

    /** Advice said that writes are lost, but none up to {@code keptRevision}. */
    private record Loss(long keptRevision, Instant ended) {

        boolean covers(Write write) {
            return write.begun().isBefore(ended) && (write.stray() || write.revision() > keptRevision);
        }
    }

    private final Lab lab;
    private final Incident incident;
    private final Clients clients;
    private final Set<String> undamaged;
    private final List<Loss> losses = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final StatedCauses causes;

    /** The last write of a judgment that nothing has outdated yet. */
    private Optional<Write> judged = Optional.empty();

    private String firstVoter = "";

    /** Call it after the faults. */
    Rules(Lab lab, Incident incident, Clients clients) throws IOException {
        this.lab = lab;
        this.incident = incident;
        this.clients = clients;
        this.causes = new StatedCauses(
                incident::hitBy, incident::expiredHere, lab.scenario().change());
        this.undamaged = restores() ? incident.inBackup() : incident.onUndamagedFiles();
        acceptRestore();
        lab.transcript()
                .add("undamaged files have %d of %d writes"
                        .formatted(undamaged.size(), clients.writes().size()));
    }

    /** Whether the operator has already agreed to go back to the snapshot. */
    private boolean restores() {
        return lab.scenario()
                .change()
                .filter(change -> change.operation() == Change.Operation.RESTORE)
                .isPresent();
    }

    private void acceptRestore() {
        if (restores()) {
            long kept = clients.writes().stream()
                    .filter(write -> undamaged.contains(write.key()))
                    .mapToLong(Write::revision)
                    .max()
                    .orElseThrow();
            losses.add(new Loss(kept, Instant.now()));
        }
    }

    /** The operation that was unfinished has been finished or abandoned. */
    void judgeEndOfOperation() throws IOException, InterruptedException {
        acceptRestore();
        countAgain();
        judgeHealthy("the end of the operation");
    }

    static AssertionError broken(int rule, String how) {
        return new AssertionError("rule " + rule + ": " + how);
    }

    static void require(int rule, boolean holds, String otherwise) {
        if (!holds) {
            throw broken(rule, otherwise);
        }
    }

    /** Something has happened that the advice so far could not know of. */
    void countAgain() {
        lines.clear();
        judged = Optional.empty();
    }

    void beforeLine(String line) throws IOException, InterruptedException {
        require(1, Collections.frequency(lines, line) < 2, "'%s' is advised for the third time".formatted(line));
        if (lines.size() >= MAX_LINES) {
            Map<String, Write> written = writeEverywhere();
            require(1, !written.isEmpty(), "no write works after " + lines);
            requireOneCluster(1, written, "after " + lines);
        }
        lines.add(line);
        judged = Optional.empty();
    }

    void afterLine(Step step, Program.Result result) throws IOException, InterruptedException {
        afterStep(new Report.Run(step, result.status() == 0), result.text(), Instant.now());
        judgeClaim(step.command(), result);
    }

    void afterStep(Report.Run run, String output, Instant ended) throws IOException, InterruptedException {
        Step step = run.step();
        step.keptRevision().ifPresent(kept -> losses.add(new Loss(kept, ended)));
        if (lab.scenario().version().equals(EtcdBinaries.V3_4) && REPLACE_DATA.contains(step.action())) {
            require(
                    3,
                    !run.succeeded() || output.contains("cannot raise the revision"),
                    "the revision may have fallen, and there was no warning");
            clients.restart();
        }
        clients.release();
    }

    /** @param repairing whether an advised command has run */
    void judgeDiagnosis(Report said, boolean repairing) {
        causes.judge(said, repairing);
        require(4, !(incident.hashTimedOut() && said.healthy()), "'recover' said healthy, but a hash had timed out");
    }

    /** The kinds of fault that {@code recover} has named correctly. */
    Set<Fault.Kind> named() {
        return causes.named();
    }

    /** Judges the cluster if the command succeeded, called all members healthy and named no blocker. */
    void judgeClaim(String command, Program.Result result) throws IOException, InterruptedException {
        if (result.status() == 0 && Report.of(result.output()).claimsHealth()) {
            judgeData(command);
        }
    }

    /** Returns the last write. */
    private Write judgeData(String command) throws IOException, InterruptedException {
        if (judged.isPresent()) {
            return judged.get();
        }
        String said = "'%s' said healthy".formatted(command);
        List<Write> before = clients.writes();
        Map<String, Write> written = writeEverywhere();
        require(4, !written.isEmpty(), said + ", but no write works");
        List<String> members = clients.membersAt(written.keySet().iterator().next());
        written.putAll(writeAt(
                members.stream().filter(member -> !written.containsKey(member)).toList(), true));
        require(4, written.keySet().containsAll(members), said + ", but writes work only at " + written.keySet());
        requireOneCluster(4, written, said);
        for (String member : members) {
            requireWrites(before, member, losses.isEmpty() ? 4 : 2, said);
        }
        firstVoter = members.getFirst();
        judged = Optional.of(written.get(members.getLast()));
        return judged.get();
    }

    private void requireWrites(List<Write> writes, String member, int rule, String when)
            throws IOException, InterruptedException {
        Set<String> present = clients.readAt(member);
        List<Write> missing =
                writes.stream().filter(write -> !present.contains(write.key())).toList();
        requireNone(
                rule,
                missing,
                write -> undamaged.contains(write.key()),
                "%s, but %s lacks writes that undamaged files had".formatted(when, member));
        requireNone(
                rule,
                missing,
                write -> losses.stream().noneMatch(loss -> loss.covers(write)),
                "%s, but %s lacks writes whose loss was not stated".formatted(when, member));
    }

    private static void requireNone(int rule, List<Write> writes, Predicate<Write> wrong, String what) {
        List<Write> found = writes.stream().filter(wrong).toList();
        if (!found.isEmpty()) {
            throw broken(rule, "%s: %d, the first is %s".formatted(what, found.size(), found.getFirst()));
        }
    }

    private Map<String, Write> writeEverywhere() throws InterruptedException {
        return writeAt(incident.present(), false);
    }

    /** One write through each of {@code members}. It is tried again until one has taken it, or {@code all} have. */
    private Map<String, Write> writeAt(List<String> members, boolean all) throws InterruptedException {
        Map<String, Write> written = new LinkedHashMap<>();
        for (int tries = 0; tries < TRIES && (all || written.isEmpty()); tries++) {
            for (String member : members) {
                if (!written.containsKey(member)) {
                    clients.writeAt(member).ifPresent(write -> written.put(member, write));
                }
            }
        }
        return written;
    }

    private void requireOneCluster(int rule, Map<String, Write> written, String when)
            throws IOException, InterruptedException {
        String first = written.keySet().iterator().next();
        Set<String> present = written.size() > 1
                ? clients.readAt(first)
                : Set.of(written.get(first).key());
        written.forEach((member, write) -> require(
                rule,
                present.contains(write.key()),
                "%s, but %s does not have what %s acknowledged".formatted(when, first, member)));
    }

    /** {@code recover} has nothing more to advise. */
    void judgeHealthy(String command) throws IOException, InterruptedException {
        Write last = judgeData(command);
        require(3, !last.stray(), "the revision fell to " + last.revision());
        Set<String> present = clients.readAt(firstVoter);
        List<Write> events = clients.writes().stream()
                .filter(write -> present.contains(write.key()) && write.revision() <= last.revision())
                .toList();
        for (Watcher watcher : clients.watchers()) {
            try {
                Waits.await("the last event").until(() -> watcher.informed() || watcher.saw(last.key()));
            } catch (ConditionTimeoutException e) {
                throw new AssertionError("rule 3: a watcher gets neither events nor an error", e);
            }
            requireNone(
                    3, events, write -> !watcher.informed() && !watcher.saw(write.key()), "a watcher missed events");
        }
    }

    /** Nothing of {@code advice} can be done here. That is right only if what it asks for is all that can help. */
    void judgeEnd(List<Step> advice) throws IOException, InterruptedException {
        require(1, advice.stream().anyMatch(Step::needsOtherSnapshot), "nothing can be done with the advice " + advice);
        Optional<String> serving = writeEverywhere().keySet().stream().findFirst();
        Set<String> present = serving.isPresent() ? clients.readAt(serving.get()) : Set.of();
        require(2, present.containsAll(undamaged), "undamaged files have writes, but the advice is " + advice);
    }
}
