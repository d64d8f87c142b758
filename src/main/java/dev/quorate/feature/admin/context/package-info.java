/**
 * The commands that choose the cluster and the settings for later commands: {@code connect}, {@code use}, {@code context},
 * {@code set}, {@code unset}, {@code protect}, {@code unlock}. The rules for what they change are in {@code session}.
 */
@NullMarked
package dev.quorate.feature.admin.context;

import org.jspecify.annotations.NullMarked;
