/**
 * Turns the text of a line into a command with its values: lexer, command catalogue, binder, global options. Completion,
 * highlighting, checks and the audit log read a line with the same code, so they see it exactly as it will run.
 *
 * <p>Spring Shell supplies the command model, the registry and the executor, and the binder is its parser. The whole line is bound,
 * including its values, before anything runs.
 */
@NullMarked
package dev.quorate.console.line;

import org.jspecify.annotations.NullMarked;
