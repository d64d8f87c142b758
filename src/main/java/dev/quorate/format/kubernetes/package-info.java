/**
 * Decodes the values that a Kubernetes API server stores in etcd. Knows only their format, so that every view of keys can use it.
 *
 * <p>Types come from a generated list, not from generated classes or protobuf descriptors: those are many times larger, and do
 * not say how a field appears in JSON. The list is read when the first object is decoded.
 */
@NullMarked
package dev.quorate.format.kubernetes;

import org.jspecify.annotations.NullMarked;
