/** Reads members that run as a StatefulSet from the API of Kubernetes. Nothing here creates or changes an object. */
@NullMarked
package dev.quorate.cluster.statefulset;

import org.jspecify.annotations.NullMarked;
