/**
 * Checks that report what is wrong, how serious it is and what to do about it. Used by {@code cluster lint},
 * {@code pki lint} and {@code doctor}, and before changes.
 *
 * <p>A {@link dev.quorate.kernel.finding.Check} is one small class or method that checks one thing. To add one, write it and
 * add it to the right list of {@link dev.quorate.kernel.finding.Checks}:
 *
 * {@snippet :
 * record RaisedAlarms() implements Check<ExaminedCluster> {
 *     public void check(ExaminedCluster cluster, Findings findings) {
 *         cluster.alarms().forEach(alarm ->
 *                 findings.blocker(alarm.member(), "alarm " + alarm.name() + " is raised", "space recover"));
 *     }
 * }
 *
 * static final Checks<ExaminedCluster> CHECKS = Checks.of(new Quorum(), new RaisedAlarms(), new ExpiringCertificates());
 *
 * FindingsView view = new FindingsView(CHECKS.findings(cluster), "all is well with " + cluster.name());
 * line.print(view);
 * view.conclude(invocation);
 * }
 *
 * <p>The data for checks is gathered first, in parallel and with deadlines, and records what could not be determined.
 * So a check makes no requests, and a test needs only a value.
 */
@NullMarked
package dev.quorate.kernel.finding;

import org.jspecify.annotations.NullMarked;
