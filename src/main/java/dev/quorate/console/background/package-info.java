/**
 * The background process, which runs lines for the launcher so that they need no new JVM. The launcher's side is
 * {@code scripts/packaging/background.sh}. A shell has no sockets, so the two talk over named pipes.
 *
 * <p><b>Files.</b> A user's private directory has up to four places. A place is a file with the id of the launcher that started
 * the process, and then with that of the process and the number of its directory. That directory has the slots: four named pipes
 * each, which a launcher takes by creating the file {@code N.taken}.
 *
 * <p><b>Messages</b> are lines. The launcher sends only its process id, the number of its words and which streams are terminals.
 * Words, environment and directory are read from {@code /proc}, which the kernel allows the same user only. The process
 * answers {@code other} (ask the next one), {@code never} (start a JVM), {@code reads} or {@code changes}. These first two
 * messages must stay the same in all versions. The line runs only after the launcher has confirmed the last two answers, so
 * the launcher always knows whether a change may have been sent.
 *
 * <p><b>Streams.</b> The launcher does all reading and writing on request, because opening its files again would lose their
 * position and fail for sockets. Each request is answered, so the line sees a closed pipe or a full disk as it would itself.
 *
 * <p><b>State.</b> Each line gets new objects, and reads its settings and files again. Only connections are kept. No
 * argument, variable or value is written to a file. A line that only reads runs again if the process is killed before it has read
 * input or printed output.
 */
@NullMarked
package dev.quorate.console.background;

import org.jspecify.annotations.NullMarked;
