/** The commands that read the audit log: {@code audit show}, {@code audit verify} and {@code recover timeline}. */
@NullMarked
package dev.quorate.timeline;

import org.jspecify.annotations.NullMarked;
