/**
 * Finds or fetches etcd itself. A sandbox must start on a fresh machine without installing anything: it uses an etcd on
 * {@code PATH} or in the cache, else the release is downloaded or Debian's package unpacked into the cache.
 *
 * <p>For hosts, and for the tools of a restore, the first of these builds that can be had is used: the official one, another one
 * in the cache, Debian's package, and a build from Go modules if Go is installed. If the cache has another build, the server gets
 * only two seconds to respond. The sandbox uses any build in the cache, unless a mirror is set.
 */
@NullMarked
package dev.quorate.cluster.binary;

import org.jspecify.annotations.NullMarked;
