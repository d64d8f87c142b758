/**
 * The commands that choose the cluster and the settings for later commands: {@code connect}, {@code use}, {@code context},
 * {@code set}, {@code unset}, {@code protect}, {@code unlock}. The rules for what they change are in {@code session}.
 *
 * <p>The package may use {@code session}, {@code health}, {@code guard}, {@code etcd}, {@code command}, {@code output} and
 * {@code failure}.
 */
@NullMarked
package dev.quorate.feature.admin.context;

import org.jspecify.annotations.NullMarked;
