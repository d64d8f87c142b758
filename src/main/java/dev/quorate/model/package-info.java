/**
 * The layer that describes what a cluster should be: its file, the configuration of its members, and its PKI.
 */
@NullMarked
package dev.quorate.model;

import org.jspecify.annotations.NullMarked;
