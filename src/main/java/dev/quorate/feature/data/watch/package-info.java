/**
 * Watching keys: {@code watch} and {@code watch -i}, with the flags, the output and the exit statuses of etcdctl 3.5.
 */
@NullMarked
package dev.quorate.feature.data.watch;

import org.jspecify.annotations.NullMarked;
