/** The firewall of a host, and the rules that a member needs. */
@NullMarked
package dev.quorate.cluster.firewall;

import org.jspecify.annotations.NullMarked;
