/**
 * The lowest layer: failures, files, time and threads. It knows nothing of etcd.
 */
@NullMarked
package dev.quorate.base;

import org.jspecify.annotations.NullMarked;
