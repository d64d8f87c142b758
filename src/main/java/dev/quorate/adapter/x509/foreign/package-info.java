/**
 * Reads request files and signing policies written for cfssl and openssl, and reports their mistakes. Both programs ignore
 * most of them: cfssl uses the default profile in place of an unknown one, keeps the last of two equal keys and writes an
 * empty name into the certificate.
 */
@NullMarked
package dev.quorate.adapter.x509.foreign;

import org.jspecify.annotations.NullMarked;
