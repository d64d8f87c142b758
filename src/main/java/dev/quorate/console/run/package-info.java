/**
 * Runs lines. One executor is used for the prompt, scripts, {@code -c}, standard input and a command given in the operating
 * system's shell, so a line means the same wherever it is typed. It also handles the session, protection, the audit log and
 * the reporting of failures.
 *
 * <p>Nothing here depends on JLine, which only {@code dev.quorate.console.terminal} uses; the terminal passes in
 * {@link dev.quorate.console.run.Streams} and {@link dev.quorate.console.run.Questions}.
 */
@NullMarked
package dev.quorate.console.run;

import org.jspecify.annotations.NullMarked;
