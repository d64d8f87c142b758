/**
 * The layer of concepts that all commands share: declarations, views, plans, confirmations and findings.
 */
@NullMarked
package dev.quorate.kernel;

import org.jspecify.annotations.NullMarked;
