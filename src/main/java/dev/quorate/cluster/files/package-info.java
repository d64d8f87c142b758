/** Changes to files on a host that somebody else has written, and how a plan shows them. */
@NullMarked
package dev.quorate.cluster.files;

import org.jspecify.annotations.NullMarked;
