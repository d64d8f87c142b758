/**
 * X.509 certificates, certificate authorities, keys and requests, in PEM and DER.
 *
 * <p>The only package that uses Bouncy Castle, and only a small part of it: the JDK generates keys and signs, Bouncy Castle
 * builds the structures (certificate, request, revocation list). Its provider is never registered. Creating one takes longer
 * than issuing a whole cluster's certificates, so it is created only to decrypt private keys. {@link
 * dev.quorate.adapter.x509.P256Verification} registers only its verification of P-256 signatures.
 */
@NullMarked
package dev.quorate.adapter.x509;

import org.jspecify.annotations.NullMarked;
