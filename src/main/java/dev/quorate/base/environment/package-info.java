/**
 * Access to the machine this process runs on, where several packages need it: the operator's home directory, and files that an
 * operator names.
 */
@NullMarked
package dev.quorate.base.environment;

import org.jspecify.annotations.NullMarked;
