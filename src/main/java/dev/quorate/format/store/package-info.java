/**
 * Reads what etcd stores in its database: keys, membership, users and roles, leases and alarms, each in a bucket of its own
 * ({@code server/storage/schema} of etcd). Needs no running etcd. Based on {@code format.bolt}.
 */
@NullMarked
package dev.quorate.format.store;

import org.jspecify.annotations.NullMarked;
