/**
 * What code below the console needs to know about jobs, the lines that run in the background.
 *
 * <p>A job runs in a {@link dev.quorate.base.job.JobScope}, and so does every thread that it starts. State that a job must not
 * share with the prompt, such as its session, is a {@link dev.quorate.base.job.JobLocal}. Long work reports to a
 * {@link dev.quorate.base.job.ProgressMeter}. Scoped values cannot do this, because the threads of an executor do not inherit
 * them.
 */
@NullMarked
package dev.quorate.base.job;

import org.jspecify.annotations.NullMarked;
