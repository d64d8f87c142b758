/**
 * A host: its commands, files, services and facts. The local machine ({@code adapter.remote.local}) and a host over SSH have
 * the same interface.
 *
 * <p>Permission to change is a decorator, not a flag: {@link dev.quorate.adapter.remote.ReadOnlyHost} refuses every change, so a
 * preview cannot change anything; {@link dev.quorate.adapter.remote.AuditedHost} reports every change. Commands are lists of words; a
 * secret is never one of them but goes to standard input.
 */
@NullMarked
package dev.quorate.adapter.remote;

import org.jspecify.annotations.NullMarked;
