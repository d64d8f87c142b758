/**
 * What a change to a cluster is, and what it is given. A {@link dev.quorate.change.operation.ClusterOperation} lists its
 * stages; the {@link dev.quorate.change.operation.OperationContext} has the members on their hosts and the cluster's etcd
 * client. An {@link dev.quorate.change.operation.ApiOperation} needs only etcd's API.
 *
 * <p>Stages come from {@code change.stages}, and {@code change.runner} does the rest. Steps inspect before they change
 * anything, so an interrupted operation is continued by running it again. {@code docs/architecture.md} shows how to add an
 * operation.
 */
@NullMarked
package dev.quorate.change.operation;

import org.jspecify.annotations.NullMarked;
