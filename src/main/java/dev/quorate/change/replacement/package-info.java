/** The operations that remove a member and let it join again without its data. */
@NullMarked
package dev.quorate.change.replacement;

import org.jspecify.annotations.NullMarked;
