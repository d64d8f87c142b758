/**
 * The {@code pki} commands: create, list, check, renew, revoke, import and export the certificates of clusters.
 *
 * <p>Commands only parse, call and print. {@code pki.store} creates and stores certificates; TLS handshakes show which ones
 * the members actually serve. The package may use {@code x509}, {@code spec} and {@code nodeconfig}, which know by which names
 * members are reached, and {@code guard}, {@code session}, {@code etcd}, {@code command}, {@code output} and {@code failure}.
 */
@NullMarked
package dev.quorate.feature.admin.pki;

import org.jspecify.annotations.NullMarked;
