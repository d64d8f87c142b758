/**
 * {@code make-mirror}: copies keys to another cluster and keeps them up to date, with etcdctl's flags and output.
 *
 * <p>First the existing keys are copied as of one revision. Then a watch follows the changes from the next revision on.
 * Writes can be repeated without changing the result, so a write whose response was lost is simply sent again, and the
 * failure of a member on either side only causes a delay. etcdctl writes one key after another, and exits at the first
 * error.
 */
@NullMarked
package dev.quorate.feature.data.mirror;

import org.jspecify.annotations.NullMarked;
