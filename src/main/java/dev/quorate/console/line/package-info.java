/**
 * Turns the text of a line into a command with its values: lexer, command catalogue, binder, global options. Completion,
 * highlighting, checks and the audit log read a line with the same code, so they see it exactly as it will run.
 *
 * <p>Spring Shell supplies the command model, the registry and the executor. The parser is ours, because Spring Shell's split JSON in
 * quotes, let a boolean flag consume the next word, and ran commands with missing arguments. The whole line is bound,
 * including its values, before anything runs.
 */
@NullMarked
package dev.quorate.console.line;

import org.jspecify.annotations.NullMarked;
