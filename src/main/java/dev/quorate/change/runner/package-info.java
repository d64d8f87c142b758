/**
 * Runs an operation: takes the lock, shows the plan, asks, and applies what was shown.
 *
 * <p>If a host has changed by the time the operator answers, the new plan is shown and must be confirmed.
 *
 * <p>Only one console at a time can change a cluster. Consoles that share the cluster's directory are kept apart by a kernel lock
 * on a file in it. All others are kept apart by a lease on the hosts, {@link dev.quorate.change.runner.ChangeLock}, which is
 * taken only after the operator has agreed. A lease in etcd would fail when it is needed most: without a quorum, with an alarm,
 * with expired certificates, and during a restore. It would also need a role that may write, and would show in the revisions,
 * watches and snapshots of the cluster's users.
 *
 * <p>A {@link dev.quorate.change.runner.RollingChange} is also recorded on the hosts. Unlike the lock, its record outlasts the
 * console, so that any console can pause it, abort it or take it over.
 *
 * <p>If no host can be locked, only a recovery continues. A change that hangs must not delay a recovery, so a recovery also takes
 * the lock from an ordinary change. An operation that uses only the API of etcd, such as {@code space recover}, counts as a
 * recovery while an alarm is raised.
 */
@NullMarked
package dev.quorate.change.runner;

import org.jspecify.annotations.NullMarked;
