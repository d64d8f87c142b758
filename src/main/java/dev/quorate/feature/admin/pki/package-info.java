/**
 * The {@code pki} commands: create, list, check, renew, revoke, import and export the certificates of clusters.
 *
 * <p>Commands only parse, call and print. {@code model.pki} creates and stores certificates; TLS handshakes show which ones
 * the members actually serve.
 */
@NullMarked
package dev.quorate.feature.admin.pki;

import org.jspecify.annotations.NullMarked;
