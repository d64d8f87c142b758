/**
 * Members on hosts: a {@link dev.quorate.change.node.Node} is the wanted state of one, and {@code provision.step} has the
 * idempotent steps that produce it. The sandbox and clusters over SSH use the same steps; only the
 * {@link dev.quorate.adapter.remote.Host} differs.
 *
 * <p>This package may use {@code plan}, {@code remote}, {@code spec}, {@code nodeconfig}, {@code x509}, {@code etcd} and
 * {@code health}, but not session, output and commands.
 */
@NullMarked
package dev.quorate.change.node;

import org.jspecify.annotations.NullMarked;
