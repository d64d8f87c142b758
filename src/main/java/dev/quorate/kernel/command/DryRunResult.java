package dev.quorate.kernel.command;

import dev.quorate.base.failure.Failure;
import java.util.List;

/**
 * What the dry run of a command has found, for code that decides whether to recommend the command.
 *
 * @param changes whether the command would change something
 * @param sideEffects what it would do to members that are running, and to other operations
 */
public record DryRunResult(boolean changes, List<Obstacle> obstacles, List<SideEffect> sideEffects) {

    public static final DryRunResult CHANGES = new DryRunResult(true, List.of());
    public static final DryRunResult NO_CHANGE = new DryRunResult(false, List.of());

    /**
     * Something that the command refuses to do, or could not inspect.
     *
     * @param member the only member that the command must skip because of it; empty if it stops the whole command
     * @param refused false if the dry run could not inspect its target, so that the result is unknown
     */
    public record Obstacle(String member, boolean refused, Failure failure) {}

    /**
     * @param action an imperative in which <code>{}</code> stands for the members
     * @param member empty if it concerns the whole cluster
     */
    public record SideEffect(String action, String member) {}

    public DryRunResult {
        obstacles = List.copyOf(obstacles);
        sideEffects = List.copyOf(sideEffects);
    }

    public DryRunResult(boolean changes, List<Obstacle> obstacles) {
        this(changes, obstacles, List.of());
    }

    public DryRunResult with(List<SideEffect> effects) {
        return new DryRunResult(changes, obstacles, effects);
    }

    public static DryRunResult refused(Failure failure) {
        return new DryRunResult(false, List.of(new Obstacle("", true, failure)));
    }

    public static DryRunResult unknown(Failure failure) {
        return new DryRunResult(false, List.of(new Obstacle("", false, failure)));
    }

    /** The obstacles that make the command useless as a repair of {@code members}; empty if it can repair at least one. */
    public List<Obstacle> preventing(List<String> members) {
        List<String> skipped = obstacles.stream().map(Obstacle::member).toList();
        boolean skipsAll = !members.isEmpty() && skipped.containsAll(members);
        List<Obstacle> decisive = obstacles.stream()
                .filter(each -> each.member().isEmpty() || (skipsAll && members.contains(each.member())))
                .toList();
        return decisive.isEmpty() && !changes ? obstacles : decisive;
    }
}
