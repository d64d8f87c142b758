/**
 * The record that every change keeps on the hosts, so that a colleague can take over: the cluster file, what is unfinished, where the
 * backups are, and the recent changes.
 *
 * <p>Commands never work on the record itself. They use the cluster's directory on this machine, which is a copy of it. The directory
 * remembers the version that it was last equal to, its base, so that an outdated copy can be told from one with local edits.
 *
 * <p>Versions are ordered by ancestry, because clocks differ, and because the lock for changes needs no majority, so the record can fork.
 * Each version names the one in which the files last changed, so a side that has only started members merges without a choice.
 * A removal leaves a last version on the hosts, because empty hosts could also mean that all data was lost.
 *
 * <p>A record is untrusted input: {@code SharedFiles} lets the same things pass in both directions, and nothing else.
 */
@NullMarked
package dev.quorate.cluster.shared;

import org.jspecify.annotations.NullMarked;
