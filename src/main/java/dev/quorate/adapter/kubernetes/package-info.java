/**
 * Talks to the API of Kubernetes through the user's {@code kubectl}, so that their contexts, proxies and login plugins work.
 *
 * <p>Every call names its context and its namespace. Nothing here follows the current context of a kubeconfig.
 */
@NullMarked
package dev.quorate.adapter.kubernetes;

import org.jspecify.annotations.NullMarked;
