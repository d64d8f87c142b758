/**
 * Parallel work: {@link dev.quorate.base.concurrent.ParallelWork} does the same for many items and waits for all of them,
 * {@link dev.quorate.base.concurrent.BoundedCalls} runs several calls while the caller continues, and
 * {@link dev.quorate.base.concurrent.Daemons} starts threads that do not keep the program alive.
 *
 * <p>Work that waits for sockets runs on platform threads, not on virtual ones. Once a virtual thread has waited for a socket,
 * the JVM keeps a thread in native code to poll for it, and waits 300 ms for that thread when the program exits (HotSpot's
 * {@code VM_Exit::wait_for_threads_in_native_to_block}). That is longer than most commands take.
 */
@NullMarked
package dev.quorate.base.concurrent;

import org.jspecify.annotations.NullMarked;
