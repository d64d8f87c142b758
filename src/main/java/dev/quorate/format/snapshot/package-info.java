/**
 * Reads a snapshot file: its checksum, its revision and its keys.
 */
@NullMarked
package dev.quorate.format.snapshot;

import org.jspecify.annotations.NullMarked;
