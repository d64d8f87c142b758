/** Filters for the tables of any command: {@code | where}, {@code | sort}, {@code | select}, {@code | head}, {@code | count}. */
@NullMarked
package dev.quorate.kernel.output.filter;

import org.jspecify.annotations.NullMarked;
