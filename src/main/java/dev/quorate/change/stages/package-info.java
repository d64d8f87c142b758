/**
 * The stages that operations are made of, and the operations that several commands use.
 */
@NullMarked
package dev.quorate.change.stages;

import org.jspecify.annotations.NullMarked;
