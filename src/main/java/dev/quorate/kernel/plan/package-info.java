/**
 * Makes changes by running plans. A {@link dev.quorate.kernel.plan.Plan} is a literal list of stages, and a stage is a list of
 * {@link dev.quorate.kernel.plan.Step}s. The {@link dev.quorate.kernel.plan.PlanRunner} runs the stages in order. Each step inspects
 * its target, changes it, and inspects it again.
 *
 * <p>Three design decisions. First, a step inspects before it changes anything. So running a plan again continues where
 * it stopped, whatever interrupted it, and no record of progress is needed. Second, a preview cannot change anything,
 * because its plan is built on read-only hosts. Third, the runner rolls nothing back. A plan stops at the first
 * stage that fails, and reports where it stopped and how to continue, because a half-removed cluster is worse than a
 * half-built one.
 */
@NullMarked
package dev.quorate.kernel.plan;

import org.jspecify.annotations.NullMarked;
