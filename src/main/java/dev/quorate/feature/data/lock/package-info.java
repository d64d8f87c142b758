/**
 * Locks and elections: {@code lock} and {@code elect}. They use the same keys as etcd's own client
 * ({@code client/v3/concurrency}), so that they also exclude locks of etcdctl and of other programs.
 *
 * <p>A client that wants a lock writes the key {@code NAME/LEASE}, attached to a lease that it keeps alive. The oldest key
 * holds the lock. The other clients each watch the key created just before their own. A lock ends with its key or its lease,
 * so a client that dies holds it no longer than the time to live.
 */
@NullMarked
package dev.quorate.feature.data.lock;

import org.jspecify.annotations.NullMarked;
