/** How etcd's programs get onto the hosts, and replace those that are there. */
@NullMarked
package dev.quorate.change.program;

import org.jspecify.annotations.NullMarked;
