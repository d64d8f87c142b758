/** Turns TLS on while the cluster serves, with one rolling restart for each phase. */
@NullMarked
package dev.quorate.change.tls;

import org.jspecify.annotations.NullMarked;
