/**
 * {@code status} and {@code version --cluster}: every member of a cluster in one table, without SSH.
 */
@NullMarked
package dev.quorate.feature.observe.status;

import org.jspecify.annotations.NullMarked;
