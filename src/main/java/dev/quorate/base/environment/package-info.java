/**
 * Access to the machine this process runs on, where several packages need it: the operator's home directory, files that an
 * operator names, and the version of the program.
 */
@NullMarked
package dev.quorate.base.environment;

import org.jspecify.annotations.NullMarked;
