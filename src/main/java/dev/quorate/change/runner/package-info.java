/**
 * Runs an operation: takes the lock, shows the plan, asks, and applies what was shown.
 */
@NullMarked
package dev.quorate.change.runner;

import org.jspecify.annotations.NullMarked;
