/**
 * Converts what earlier releases have stored, so that the other packages know only today's form. {@link Migration} converts the state
 * directory once. The record on the hosts belongs to colleagues too, so {@link EarlierRecord} converts it whenever it is read.
 *
 * <p>A field that was added to a file is optional in its parser, and needs no conversion. The audit log is never converted, because of
 * its hash chain.
 */
@NullMarked
package dev.quorate.cluster.migration;

import org.jspecify.annotations.NullMarked;
