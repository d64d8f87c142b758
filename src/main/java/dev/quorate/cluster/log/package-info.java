/** What the log of a member says about its faults and its last exit. */
@NullMarked
package dev.quorate.cluster.log;

import org.jspecify.annotations.NullMarked;
