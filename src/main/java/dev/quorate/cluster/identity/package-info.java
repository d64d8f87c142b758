/**
 * What a cluster was: its ID, its members, its revision, and what recoveries have left behind. The record is kept here and on
 * every host, so that an operator with another home knows it too, and outside the data directory, so that it outlives the data.
 *
 * <p>The record is text. IDs are hexadecimal, and names and the token are URL-encoded. A record of another version, or without its
 * last line, is ignored, and so are unknown lines. If copies differ, the latest {@code since} wins, and then the latest
 * {@code written}.
 *
 * <pre>
 * quorate-cluster-record 1
 * cluster 6c2f1e0b9a7d4c35
 * token prod-7f3a
 * since 2026-03-02T09:14:07Z
 * written 2026-03-02T09:14:07Z
 * revision 1000004711
 * member 8e9e05c52164694d etcd1
 * retired 1d0a5b7e33c8f2a9
 * left-out etcd2 10.0.0.2 10.0.0.2:2379 1d0a5b7e33c8f2a9 91bc3c398fb3c146
 * end
 * </pre>
 *
 * <p>{@code since} is when the cluster got its current data, and {@code revision} is its revision at the time in {@code written}.
 * {@code retired} is an ID that the cluster had before a recovery. {@code left-out} is a member that a recovery excluded, with its
 * name, address, endpoint, old cluster ID and old member ID. An unknown ID is 0.
 *
 * <p>The copies are {@code journal/identity} in the cluster's directory, and {@code /var/lib/quorate-etcd.service/cluster} on
 * each host. From them, a diagnosis learns of a colleague's recovery, and {@code cluster up} refuses to start an excluded member
 * or to create an empty cluster on hosts that already had one. {@code cluster down} deletes all copies.
 */
@NullMarked
package dev.quorate.cluster.identity;

import org.jspecify.annotations.NullMarked;
