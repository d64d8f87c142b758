/**
 * The layer that reads etcd's files and Kubernetes' values. It changes nothing.
 */
@NullMarked
package dev.quorate.format;

import org.jspecify.annotations.NullMarked;
