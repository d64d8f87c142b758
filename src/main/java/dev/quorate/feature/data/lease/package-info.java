/**
 * Leases: {@code lease grant|revoke|timetolive|list|keep-alive}, with etcdctl's output. As in etcdctl, IDs are hexadecimal
 * except in the formats JSON and fields.
 *
 * <p>The package may use {@code session}, {@code etcd}, {@code command}, {@code output} and {@code failure}.
 */
@NullMarked
package dev.quorate.feature.data.lease;

import org.jspecify.annotations.NullMarked;
