/** The commands that read the audit log: {@code audit show}, {@code audit verify} and {@code recover timeline}. */
@NullMarked
package dev.quorate.feature.observe.audit;

import org.jspecify.annotations.NullMarked;
