/**
 * The audit log: one JSON line in a private file for each command line, plan, step and change to a host, with only what
 * is known to be harmless. {@link dev.quorate.session.audit.Auditor} writes it and {@link dev.quorate.session.audit.AuditFile} reads it.
 *
 * <p>Of a command, it keeps the name and the flags; keys, names, addresses, paths and numbers; the length of a value; and the reason of
 * {@code unlock}. It removes values, passwords, variables, conditions, the arguments of filters, shell commands, connection strings
 * and URLs with a login. Of an error or a finding, it keeps the words of Quorate's and etcd's own messages, numbers, addresses and
 * the names of members.
 *
 * <p>The entries form a hash chain. It has no key, since the key would be stored next to the log: it shows damage and
 * edits, but the owner of the file can compute a new chain. A hash that was noted elsewhere shows that too.
 */
@NullMarked
package dev.quorate.session.audit;

import org.jspecify.annotations.NullMarked;
