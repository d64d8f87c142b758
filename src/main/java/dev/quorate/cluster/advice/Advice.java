package dev.quorate.cluster.advice;

import dev.quorate.kernel.output.Tree;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One recommended step.
 *
 * @param members the members that it is about
 * @param arguments the values of the numbered placeholders of {@code action}
 * @param preconditions empty if it can be done now
 * @param sideEffects what its command would do besides, according to a dry run, as imperatives
 */
public record Advice(
        Action action,
        List<String> members,
        List<String> arguments,
        AdviceTarget target,
        Loss loss,
        List<Precondition> preconditions,
        List<String> sideEffects) {

    public Advice {
        members = List.copyOf(members);
        arguments = List.copyOf(arguments);
        preconditions = List.copyOf(preconditions);
        sideEffects = List.copyOf(sideEffects);
    }

    public Advice withArguments(UnaryOperator<String> change) {
        return new Advice(
                action, members, arguments.stream().map(change).toList(), target, loss, preconditions, sideEffects);
    }

    public Advice about(List<String> others) {
        return new Advice(action, others, arguments, target, loss, preconditions, sideEffects);
    }

    public Advice losing(Loss lost) {
        return new Advice(action, members, arguments, target, lost, preconditions, sideEffects);
    }

    public Advice doingAlso(List<String> effects) {
        return new Advice(action, members, arguments, target, loss, preconditions, effects);
    }

    public Advice onlyIf(Precondition.Kind kind) {
        return onlyIf(new Precondition(kind, List.of()));
    }

    /** Adds a precondition about the members {@code about}, unless there are none. */
    public Advice onlyIf(Precondition.Kind kind, List<String> about) {
        return about.isEmpty() ? this : onlyIf(new Precondition(kind, about));
    }

    private Advice onlyIf(Precondition precondition) {
        List<Precondition> all =
                Stream.concat(preconditions.stream(), Stream.of(precondition)).toList();
        return new Advice(action, members, arguments, target, loss, all, sideEffects);
    }

    /** Whether the operator would do the same for both. */
    public boolean repeats(Advice other) {
        if (action == other.action && action.coversCluster()) {
            return true;
        }
        if (isManual() || other.isManual()) {
            return action == other.action
                    && members.equals(other.members)
                    && (action != Action.FIX_BLOCKERS || arguments.getLast().equals(other.arguments.getLast()));
        }
        return new AdviceText(this)
                .filledCommand()
                .orElseThrow()
                .repeats(new AdviceText(other).filledCommand().orElseThrow());
    }

    /** Whether this step does what {@code other} is for, as a part of its own work. */
    public boolean includes(Advice other) {
        boolean sameMember = !Collections.disjoint(members, other.members);
        return (other.action == Action.REMOVE_FORCE_FLAG
                        && action.rejoinsMember()
                        && members.containsAll(other.members))
                || (other.action == Action.MAKE_READABLE && action == Action.REMOVE_OBSTACLE && sameMember)
                || (other.action == Action.START_API_SERVERS && action.startsApiServers());
    }

    /** Whether a person must act, because it has no command. */
    public boolean isManual() {
        return action.command().isEmpty();
    }

    /** The members about which it has a precondition of this kind. */
    public List<String> assumes(Precondition.Kind kind) {
        return preconditions.stream()
                .filter(each -> each.kind() == kind)
                .flatMap(each -> each.members().stream())
                .toList();
    }

    /** The same advice, under the preconditions of {@code other} as well. */
    public Advice onlyIfAlso(Advice other) {
        Advice guarded = this;
        for (Precondition precondition : other.preconditions) {
            guarded = guarded.onlyIf(precondition);
        }
        return guarded;
    }

    public boolean conditional() {
        return !preconditions.isEmpty();
    }

    /** Whether the cluster must be adopted before the action can be taken. Fencing does not wait for an update. */
    boolean needsAdoption() {
        return target.adoption().isPresent()
                && action != Action.UPDATE_COPY
                && action != Action.MAKE_SNAPSHOT
                && !(action == Action.FENCE && target.isOutdated())
                && action.command()
                        .filter(command -> command.scope() == AdvisedCommand.Scope.CLUSTER_FILE || !target.connected())
                        .isPresent();
    }

    /** The step itself, for a cluster that an earlier step has adopted; empty if it needs no adoption. */
    public Optional<Advice> afterAdoption() {
        if (!needsAdoption()) {
            return Optional.empty();
        }
        var adopted = new AdviceTarget(target.scope(), target.context(), Optional.empty(), true, target.options());
        return Optional.of(new Advice(action, members, arguments, adopted, loss, preconditions, sideEffects));
    }

    /** Whether its command can run as it is shown. An adoption is not tried on hosts that the operator has not named. */
    public boolean canBeTried() {
        return needsAdoption() ? !target.connected() : !isManual() && !action.needsInput();
    }

    /** The command to run; empty if a person must act. */
    public String command() {
        return new AdviceText(this).command();
    }

    /** The command of another program, for a shell; empty if there is none. */
    public String shell() {
        return new AdviceText(this).shell();
    }

    /** The variables that etcd must be started with, as shell assignments. */
    public List<String> settings() {
        return action == Action.START_AS_JOINING ? arguments : List.of();
    }

    /** When it applies, what it does and what it loses. */
    public String effect() {
        return new AdviceText(this).effect();
    }

    /** The command, or else what a person must do. */
    public String instruction() {
        return isManual() ? effect() : command();
    }

    /** The command with its effect. */
    public String text() {
        return isManual() ? effect() : command() + " (" + effect() + ")";
    }

    /** @param further whether it follows another step of its option */
    public Tree tree(boolean further) {
        Tree.Builder lost = Tree.fields()
                .put("kind", loss.kind().id())
                .put("writes", loss.writes())
                .putUnlessZero("after_revision", loss.keptRevision());
        loss.since().ifPresent(time -> lost.put("since", time.toString()));
        if (loss.v2() != Loss.V2.UNAFFECTED) {
            lost.put("v2_keys", true);
        }
        Tree.Builder fields = Tree.fields()
                .put("command", command())
                .put("effect", effect())
                .put("further", further)
                .put("action", needsAdoption() ? "adopt" : action.id())
                .put("members", names(members))
                .put("loss", lost.build())
                .put(
                        "preconditions",
                        Tree.array(
                                preconditions.stream().map(Advice::precondition).toList()));
        if (!shell().isEmpty()) {
            fields.put("shell", shell());
        }
        if (!settings().isEmpty()) {
            fields.put("settings", names(settings()));
        }
        if (!sideEffects.isEmpty()) {
            fields.put("side_effects", names(sideEffects));
        }
        return fields.build();
    }

    private static Tree precondition(Precondition precondition) {
        return Tree.fields()
                .put("kind", precondition.kind().id())
                .put("members", names(precondition.members()))
                .build();
    }

    private static Tree names(List<String> members) {
        return Tree.array(members.stream().map(Tree::of).toList());
    }
}
