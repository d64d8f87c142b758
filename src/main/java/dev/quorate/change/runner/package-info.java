/**
 * Runs an operation: takes the lock, shows the plan, asks, and applies what was shown.
 *
 * <p>If a host has changed by the time the operator answers, the new plan is shown and must be confirmed.
 *
 * <p>Only one console at a time can change a cluster: it holds a kernel lock on a file next to the cluster file, which is
 * released when the console ends, however it ends. There is no lock on hosts, because one left behind by a broken connection
 * would block the console that comes to repair things. Instead, a {@link dev.quorate.change.runner.RollingChange} is
 * recorded there, and any console can pause it, abort it or take it over.
 */
@NullMarked
package dev.quorate.change.runner;

import org.jspecify.annotations.NullMarked;
