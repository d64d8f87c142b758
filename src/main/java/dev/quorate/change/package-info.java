/**
 * The layer that changes hosts and memberships: steps, stages, operations, and what runs and records them.
 */
@NullMarked
package dev.quorate.change;

import org.jspecify.annotations.NullMarked;
