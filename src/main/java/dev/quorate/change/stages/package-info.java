/**
 * The stages that make hosts match the cluster file. Operations combine them with those of {@code change.rolling} and
 * {@code change.membership}.
 */
@NullMarked
package dev.quorate.change.stages;

import org.jspecify.annotations.NullMarked;
