/** Members as processes on this machine, as in the sandbox. */
@NullMarked
package dev.quorate.change.runtime.process;

import org.jspecify.annotations.NullMarked;
