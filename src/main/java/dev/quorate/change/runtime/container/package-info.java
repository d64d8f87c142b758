/**
 * Members in Docker or Podman containers. Their owner defines them; Quorate only starts and stops them, and works on their volumes.
 *
 * <p>A member is stopped and started through its systemd unit if one starts the container, and otherwise by the engine. To restore
 * or read data, {@code etcdutl} or {@code etcd} is copied out of the image and runs on the host. A snapshot timer on the host runs the
 * image's {@code etcdctl}.
 */
@NullMarked
package dev.quorate.change.runtime.container;

import org.jspecify.annotations.NullMarked;
