/**
 * Leases: {@code lease grant|revoke|timetolive|list|keep-alive}, with etcdctl's output. As in etcdctl, IDs are hexadecimal
 * except in the formats JSON and fields.
 */
@NullMarked
package dev.quorate.feature.data.lease;

import org.jspecify.annotations.NullMarked;
