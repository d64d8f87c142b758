/**
 * Recognizes the applications that use a running cluster, through etcd's API alone. It only reads, and with a bounded number of
 * requests, so it says when it has not seen every key.
 */
@NullMarked
package dev.quorate.session.clients;

import org.jspecify.annotations.NullMarked;
