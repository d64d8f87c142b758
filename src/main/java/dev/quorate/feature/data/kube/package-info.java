/** The {@code kube} commands, which read and restore the objects of Kubernetes without an API server. No value is ever encoded here. */
@NullMarked
package dev.quorate.feature.data.kube;

import org.jspecify.annotations.NullMarked;
