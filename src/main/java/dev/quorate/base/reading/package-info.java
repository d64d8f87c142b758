/** Decides how long a command may use what it has read from hosts. It uses no other package, so that every wait can report to it. */
@NullMarked
package dev.quorate.base.reading;

import org.jspecify.annotations.NullMarked;
