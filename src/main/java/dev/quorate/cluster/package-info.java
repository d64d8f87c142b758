/**
 * The layer that knows a cluster on its hosts: its members and their files, how they are reached, and what is recorded about it.
 */
@NullMarked
package dev.quorate.cluster;

import org.jspecify.annotations.NullMarked;
