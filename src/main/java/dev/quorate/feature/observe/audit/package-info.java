/** The commands that read the audit log: {@code audit show} and {@code audit verify}. */
@NullMarked
package dev.quorate.feature.observe.audit;

import org.jspecify.annotations.NullMarked;
