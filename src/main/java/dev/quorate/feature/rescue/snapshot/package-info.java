/**
 * Saves, verifies, inspects and restores snapshots. {@code snapshot save|status|verify|restore} have etcdctl's flags and
 * output; other commands show what is in a snapshot and restore single keys from it.
 *
 * <p>A snapshot is written to a temporary file, which gets its final name only when the snapshot is complete: all bytes are
 * there, their SHA-256 is correct, the first pages of the database are valid, and everything is on disk. etcdctl only checks
 * the length. It also accepts only one endpoint; here the member that costs the cluster least is chosen from several.
 *
 * <p>The manifest {@code FILE.json} next to a snapshot describes the cluster at the time it was saved. Only files with a
 * manifest are ever pruned.
 *
 * <p>{@code format.bolt} reads the file format, and {@code format.store} reads what etcd stores in it, so that inspecting a
 * snapshot needs no etcd. Restoring is left to the {@code etcdutl} of the snapshot's version, or its {@code etcdctl} before
 * 3.5: the files of a restored member (write-ahead log, membership, raft state) differ between etcd versions.
 *
 * <p>A {@code SnapshotStorage} is a directory of snapshots here, on a host or in a bucket. Buckets are left to rclone: the
 * timers of {@code change.schedule} need such a program anyway, and a client library for S3 would add many megabytes.
 */
@NullMarked
package dev.quorate.feature.rescue.snapshot;

import org.jspecify.annotations.NullMarked;
