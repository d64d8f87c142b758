/**
 * Reads what Docker and Podman know about the containers of members, and runs a temporary container for a member that joins.
 *
 * <p>A container's definition belongs to its owner, so nothing here changes or recreates one. Data is read and moved through its
 * path on the host, which works for images without a shell.
 */
@NullMarked
package dev.quorate.cluster.container;

import org.jspecify.annotations.NullMarked;
