/**
 * What all changes to a cluster share. A new operation is one class and the command that runs it:
 *
 * <pre>{@code
 * record MoveData(Path target) implements ClusterOperation {
 *     public String name() { return "cluster move-data"; }
 *
 *     public List<Stage> plan(OperationContext cluster) {
 *         return List.of(
 *                 Stage.oneByOne(cluster.current(), member -> new MoveDataDirectory(member.node(), target)),
 *                 Stage.of(cluster.awaitHealthy()));
 *     }
 *
 *     public Risk risk(PlanReport preview) { return new Risk.Disruption("each member stops for a moment"); }
 * }
 *
 * operations.run(line, choice.cluster(line), new MoveData(line.get(TARGET)));
 * }</pre>
 *
 * <p>{@link dev.quorate.change.runner.OperationRunner} does the rest: {@code --dry-run}, the lock, showing the plan, the
 * confirmation, progress. The command must declare {@link dev.quorate.change.view.PlanHash#APPROVE}.
 * Only what was shown is run: if a host has changed by the time the operator answers, the new
 * plan is shown and must be confirmed. {@link dev.quorate.change.operation.OperationContext} has the members on their hosts
 * and the cluster's etcd client. {@link dev.quorate.change.stages.ClusterStages}, {@link dev.quorate.change.stages.JoinStages}
 * and {@link dev.quorate.change.stages.RemovalStages} have the stages that install members, add them to the cluster and
 * remove them from hosts. Steps inspect before they change anything, so an interrupted operation is continued by
 * running it again.
 *
 * <p>A stage that has no steps, or whose {@code onlyIf} condition is false, is left out. {@code stage.asking(...)} asks
 * the operator before the stage changes anything, {@code askingBeforeLast(...)} before the last member is changed. An
 * operation that changes the cluster file is run on {@code cluster.with(text -> text.withMember(...))}, and its plan
 * includes the stage {@code cluster.updateFile()}.
 *
 * <p>Only one console at a time can change a cluster: it holds a kernel lock on a file next to the cluster file, which
 * is released when the console ends, however it ends. There is no lock on hosts, because one left behind by a broken
 * connection would block the console that comes to repair things. Instead, a {@link dev.quorate.change.runner.RollingChange}
 * is recorded there, and any console can pause it, abort it or take it over.
 *
 * <p>This package does not depend on any feature or on the shell. Features add operations.
 */
@NullMarked
package dev.quorate.change.operation;

import org.jspecify.annotations.NullMarked;
