/**
 * Commands that query members one by one, and commands for alarms and downgrades: {@code endpoint status|health|hashkv},
 * {@code alarm list|disarm}, {@code downgrade …}, with etcdctl's output.
 *
 * <p>All endpoints are queried at the same time, while etcdctl queries one after another. The results are printed in the
 * order of the endpoints. An endpoint that does not respond affects only its own row and the exit status.
 * {@code endpoint health} keeps this order too, although etcdctl prints the first response first.
 */
@NullMarked
package dev.quorate.feature.admin.maintenance;

import org.jspecify.annotations.NullMarked;
