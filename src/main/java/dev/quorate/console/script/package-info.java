/**
 * Scripts from files, {@code -c} and standard input. The whole script is read and checked before its first line runs. The
 * first failure ends it and is reported with the file and the line.
 */
@NullMarked
package dev.quorate.console.script;

import org.jspecify.annotations.NullMarked;
