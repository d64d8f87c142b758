/**
 * {@code snapshot follow}: runs the backup agent of {@code backup.agent}.
 */
@NullMarked
package dev.quorate.feature.rescue.snapshot.follow;

import org.jspecify.annotations.NullMarked;
