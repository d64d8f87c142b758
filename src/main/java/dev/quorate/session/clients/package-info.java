/**
 * Recognizes the applications that use a running cluster, through etcd's API alone. It only reads, and with a bounded number of
 * requests, so it says when it has not seen every key.
 *
 * <p>With more than 1,000 keys it may examine only a sample, and can then miss an application that has neither its usual prefix nor a
 * lease. A Patroni that uses the v2 API is recognized too, except by {@code doctor}. A cluster that has keys below {@code /registry/}
 * but no namespaces is taken for Kubernetes' separate cluster for events.
 */
@NullMarked
package dev.quorate.session.clients;

import org.jspecify.annotations.NullMarked;
