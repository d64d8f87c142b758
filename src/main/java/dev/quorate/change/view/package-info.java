/**
 * Shows a plan and its progress, and computes the hash by which a script approves it.
 */
@NullMarked
package dev.quorate.change.view;

import org.jspecify.annotations.NullMarked;
