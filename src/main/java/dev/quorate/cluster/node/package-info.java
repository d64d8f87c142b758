/**
 * Members on hosts: a {@link dev.quorate.cluster.node.Node} is the wanted state of one, and {@code change.step} has the
 * idempotent steps that produce it. The sandbox and clusters over SSH use the same steps; only the
 * {@link dev.quorate.adapter.remote.Host} differs.
 */
@NullMarked
package dev.quorate.cluster.node;

import org.jspecify.annotations.NullMarked;
