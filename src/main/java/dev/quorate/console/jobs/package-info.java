/**
 * Lines that run in the background of the console: {@code LINE &}, {@code jobs}, {@code fg} and {@code stop}.
 *
 * <p>A job never uses the terminal. Its output and its questions wait in a {@link dev.quorate.console.jobs.JobOutput} until
 * {@code fg} takes them, so nothing is written over what is typed, and no line is taken for an answer. A job keeps the session
 * that it was started in.
 */
@NullMarked
package dev.quorate.console.jobs;

import org.jspecify.annotations.NullMarked;
