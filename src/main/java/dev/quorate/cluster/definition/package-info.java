/** The files on a host that decide how a member is started: units, drop-ins and manifests. */
@NullMarked
package dev.quorate.cluster.definition;

import org.jspecify.annotations.NullMarked;
