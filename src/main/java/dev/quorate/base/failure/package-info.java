/**
 * Failures as an operator needs to read them: what happened, what to do next, and the exit status of the program.
 *
 * <p>Adapters (etcd, SSH, files) translate the exceptions of their library into a {@link dev.quorate.base.failure.Failure}.
 * The code above them throws {@link dev.quorate.base.failure.OperatorException} and lets it pass to one reporter in the
 * console, which prints it. Ctrl-C takes the same way as an {@link dev.quorate.base.failure.Interruption}.
 */
@NullMarked
package dev.quorate.base.failure;

import org.jspecify.annotations.NullMarked;
