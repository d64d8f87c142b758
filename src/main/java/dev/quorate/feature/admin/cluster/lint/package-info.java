/**
 * Expert advice on a cluster file, before anything is built from it.
 *
 * <p>Each {@link dev.quorate.kernel.finding.Check} checks the whole cluster, and names the setting of each finding by its
 * path, {@code members[0].address}. {@link dev.quorate.feature.admin.cluster.lint.ClusterLint} lists the checks and finds the line of
 * each setting. Errors in the file come first: there is no advice on a file that cannot be read. Checks do not connect
 * to hosts. Names are resolved on this machine, unless {@code --no-resolve} is set.
 */
@NullMarked
package dev.quorate.feature.admin.cluster.lint;

import org.jspecify.annotations.NullMarked;
