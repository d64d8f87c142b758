/**
 * Brings the certificates of a cluster's PKI to its running members, and checks that they are served.
 */
@NullMarked
package dev.quorate.change.certificate;

import org.jspecify.annotations.NullMarked;
