/**
 * How etcd's programs get onto the hosts, and replace those that are there.
 *
 * <p>A host keeps any build of the right version, so that colleagues with different caches do not restart each other's members. A
 * program counts as damaged if it does not print its version, or differs from the checksum that was recorded on the host or from
 * the same build in the cache. A new program must run on the host before it replaces anything.
 */
@NullMarked
package dev.quorate.change.program;

import org.jspecify.annotations.NullMarked;
