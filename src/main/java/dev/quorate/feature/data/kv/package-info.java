/**
 * Commands on keys: get, put, del, txn and compaction, with the flags, the output and the exit statuses of etcdctl 3.5.
 *
 * <p>A {@code *Line} class declares the arguments and flags of a command, and creates the request from them. It rejects
 * contradictions before any call. The requests of a transaction use the same classes.
 */
@NullMarked
package dev.quorate.feature.data.kv;

import org.jspecify.annotations.NullMarked;
