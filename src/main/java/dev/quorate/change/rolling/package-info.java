/** Gives the members of a running cluster new files, one at a time. A member that does not serve with them gets its previous files back. */
@NullMarked
package dev.quorate.change.rolling;

import org.jspecify.annotations.NullMarked;
