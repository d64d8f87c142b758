/** The {@code kube} commands, which read the objects of Kubernetes from etcd without an API server. They never write. */
@NullMarked
package dev.quorate.feature.data.kube;

import org.jspecify.annotations.NullMarked;
