/**
 * Makes a running plan look after the clients: it stops before their last way in goes, and when a member begins to refuse them.
 *
 * <p>With {@code listen-client-http-urls}, or a log level of error or higher, etcd does not log refusals. A change then stops if a
 * client does not come back within six seconds.
 */
@NullMarked
package dev.quorate.change.clients;

import org.jspecify.annotations.NullMarked;
