/**
 * Plans that rebuild a cluster from its data after it was lost: from a snapshot, or from the data directory of a surviving
 * member.
 *
 * <p>Both end in the same stages ({@link dev.quorate.change.recovery.RestoreStages}). The new data is restored next to the
 * old data of each member, all members are stopped, the old data is moved aside and the new data takes its place by a
 * rename, and all members start together as a new cluster with its own token. Old data is never changed or deleted, so every
 * recovery can be taken back by hand.
 *
 * <p>A plan that was interrupted continues when it is run again. Two things cannot be seen on the hosts and are recorded on
 * the operator's machine until the new cluster is verified: the token, and the timestamp in the names of directories
 * ({@link dev.quorate.change.recovery.RecoveryRecord}).
 *
 * <p>etcd's own {@code --force-new-cluster} loses acknowledged writes: a follower learns that an entry is committed only
 * with the next message of the leader, and etcd drops all entries that the survivor does not know to be committed. Here the
 * whole log of the survivor counts as committed, as if it had been elected leader. The flag is used on a copy: some
 * releases cannot start a second time with data on which it was used. With the others, the operator may choose to use it on the
 * original ({@link dev.quorate.change.recovery.ForceInPlace}).
 *
 * <p>Large data goes to one member, which starts alone, because the hosts usually reach each other faster than this machine
 * reaches them. The new cluster is compared with a sample of the source's keys, or only with its last changes if the source
 * stays on a host. With authentication and no login, only the files are checked.
 *
 * <p>Without its record, a recovery is recognised only while a recovered member responds: by a revision that was raised by at
 * least 500,000,000, or after a recovery in place by its member list.
 *
 * <p>The members of containers and StatefulSets always get their data from this machine, however large it is.
 */
@NullMarked
package dev.quorate.change.recovery;

import org.jspecify.annotations.NullMarked;
