/**
 * Passphrases for the keys of certificate authorities: from flags, from keys unlocked for a limited time, or typed by the
 * operator. Also the flags for sudo passwords.
 *
 * <p>It is shared because everything that issues certificates needs it. Passphrases never appear in logs, the history or
 * error messages.
 */
@NullMarked
package dev.quorate.session.passphrase;

import org.jspecify.annotations.NullMarked;
