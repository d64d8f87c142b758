/**
 * {@code check perf} and {@code check datascale}: put a load of a known size on the cluster, and report whether the cluster
 * can handle it. Loads, limits and results are those of etcdctl.
 *
 * <p>The checks delete the keys they wrote, also when they are interrupted. They delete them in small steps, not a million
 * keys at once. The checks never run on a protected context.
 */
@NullMarked
package dev.quorate.feature.observe.check;

import org.jspecify.annotations.NullMarked;
