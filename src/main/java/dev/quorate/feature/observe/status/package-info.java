/**
 * {@code status} and {@code version --cluster}: every member of a cluster in one table, without SSH. A summary of the quorum
 * says what to do next. It also works without a quorum and with members that are down.
 */
@NullMarked
package dev.quorate.feature.observe.status;

import org.jspecify.annotations.NullMarked;
