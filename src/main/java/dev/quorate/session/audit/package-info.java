/**
 * The audit log: one JSON line in a private file for each command line, plan, step and change to a host, with only what
 * is known to be harmless. {@link dev.quorate.session.audit.Auditor} writes it and {@link dev.quorate.session.audit.AuditFile} reads it.
 *
 * <p>The entries form a hash chain. It has no key, since the key would be stored next to the log: it shows damage and
 * edits, but the owner of the file can compute a new chain. A hash that was noted elsewhere shows that too.
 */
@NullMarked
package dev.quorate.session.audit;

import org.jspecify.annotations.NullMarked;
