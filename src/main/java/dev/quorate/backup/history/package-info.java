/**
 * Keys as they were at a time. etcd has no clock in its history, so a time is turned into a revision: exactly by a continuous
 * backup, else by the revisions that this machine has seen. Where that leaves a doubt, the earlier revision is used, and the doubt
 * is said.
 */
@NullMarked
package dev.quorate.backup.history;

import org.jspecify.annotations.NullMarked;
