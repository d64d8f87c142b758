package dev.quorate.console.script;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.ChangeTarget;
import dev.quorate.session.Session;
import dev.quorate.session.SessionResolver;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps the statements of one script off other clusters than the one on which they were recorded, unless {@code --context} has chosen
 * the cluster. A statement is checked only when it needs the cluster, because a recording may begin by creating or choosing one.
 */
final class ReplayGuard {

    private final Script script;
    private final Sessions sessions;
    private final SessionResolver resolver;
    private final Supplier<Optional<Long>> clusterId;

    /** The line of the last comment that was passed. */
    private int line;

    /** Empty once the cluster has been identified, or the script has chosen another one. */
    private Optional<RecordedCluster> expected = Optional.empty();

    ReplayGuard(Script script, ScriptRunner runner) {
        this.script = script;
        this.sessions = runner.sessions();
        this.resolver = runner.resolver();
        this.clusterId = runner.clusterId();
    }

    /** The session to start with: that of the recording, if the operator has not chosen a cluster for this run. */
    Session start() {
        Session session = sessions.current();
        return script.statements().stream()
                .findFirst()
                .map(first -> script.recordedOn().floorEntry(first.source().number()))
                .map(Map.Entry::getValue)
                .filter(recorded -> !isAt(recorded, session))
                .flatMap(recorded -> Optional.of(resolver.insteadOfDefault(session, recorded.name()))
                        .filter(own -> isAt(recorded, own)))
                .orElse(session);
    }

    /** The script has come to {@code statement}. */
    void reach(Statement statement) {
        var comment = script.recordedOn().floorEntry(statement.source().number());
        if (comment != null && comment.getKey() != line) {
            line = comment.getKey();
            expected = Optional.of(comment.getValue())
                    .filter(_ -> !sessions.current().layers().hasContextFromFlag());
        }
    }

    /** @throws OperatorException if {@code command} would go to another cluster */
    void before(ParsedCommand command) {
        if (expected.isPresent() && !namesCluster(command)) {
            check(!command.command().changesSession());
        }
    }

    /** {@code command} has succeeded. If it has chosen a cluster, the rest of the script is meant for that one. */
    void after(ParsedCommand command, Session before) {
        Session now = sessions.current();
        boolean moved = now.cluster().isPresent() && !now.cluster().equals(before.cluster());
        if (moved || RecordedCluster.isChosenBy(command)) {
            expected = Optional.empty();
        }
    }

    /**
     * @param askMembers whether to compare the ID too. If no member tells it, the next statement asks again
     * @throws OperatorException if the session is on another cluster
     */
    void check(boolean askMembers) {
        if (expected.isEmpty()) {
            return;
        }
        RecordedCluster recorded = expected.get();
        Session session = sessions.current();
        if (!isAt(recorded, session)) {
            throw refusal(
                    recorded, RecordedCluster.of(session, Optional.empty()).place());
        }
        Optional<String> id =
                askMembers && recorded.id().isPresent() ? clusterId.get().map(Long::toHexString) : Optional.empty();
        if (id.isPresent() && !id.equals(recorded.id())) {
            throw refusal(
                    recorded,
                    "another cluster at the same address (ID %s instead of %s)"
                            .formatted(id.get(), recorded.id().orElseThrow()));
        }
        if (id.isPresent()) {
            expected = Optional.empty();
        }
    }

    /** Two contexts can have the same addresses, as tunnels and StatefulSets do, so the one with the recorded name is meant if it exists. */
    private boolean isAt(RecordedCluster recorded, Session session) {
        Optional<List<String>> saved = resolver.addressesOf(recorded.name());
        if (saved.isPresent()
                && session.cluster().isPresent()
                && !session.shownName().equals(recorded.name())) {
            return false;
        }
        List<String> addresses =
                recorded.addresses().isEmpty() ? saved.orElse(List.of(recorded.name())) : recorded.addresses();
        return !Collections.disjoint(addresses, RecordedCluster.addresses(session));
    }

    /** A command that defaults to the cluster in use has that name as its target too, so the name must differ or be written. */
    private boolean namesCluster(ParsedCommand command) {
        return RecordedCluster.isChosenBy(command)
                || command.settings().has(SettingName.CONTEXT)
                || command.settings().has(SettingName.ENDPOINTS)
                || (command.command().changes().apply(command) instanceof ChangeTarget.Named(String name)
                        && (!sessions.current().cluster().equals(Optional.of(name))
                                || command.source().texts().contains(name)));
    }

    private OperatorException refusal(RecordedCluster recorded, String actual) {
        boolean first = line == script.recordedOn().firstKey();
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "this command was recorded on %s, but would run on %s".formatted(recorded.place(), actual),
                (first
                                ? "to choose the cluster, run the script with --context NAME (context list shows the names); "
                                : "")
                        + "to run it on any cluster, delete line %d of %s".formatted(line, script.name()));
    }
}
