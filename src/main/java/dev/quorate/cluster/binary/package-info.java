/**
 * Finds or fetches etcd itself. A sandbox must start on a fresh machine without installing anything: it uses an etcd on
 * {@code PATH} or in the cache, else the release is downloaded or Debian's package unpacked into the cache.
 */
@NullMarked
package dev.quorate.cluster.binary;

import org.jspecify.annotations.NullMarked;
