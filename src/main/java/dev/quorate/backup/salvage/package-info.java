/**
 * Makes a snapshot from the files of a member that does not run, whether they are on its host or are a copy on this machine.
 *
 * <p>The files are only read. The log is applied by etcd itself, to a copy and without a network, because only etcd can tell what each
 * request did.
 */
@NullMarked
package dev.quorate.backup.salvage;

import org.jspecify.annotations.NullMarked;
