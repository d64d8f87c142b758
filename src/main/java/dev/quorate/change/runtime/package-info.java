/**
 * The ways of running a member, one package each, and what those have in common whose members Quorate installs itself.
 *
 * <p>Each implements {@link dev.quorate.cluster.node.MemberRuntime}. Nothing outside its package uses a class of a runtime.
 */
@NullMarked
package dev.quorate.change.runtime;

import org.jspecify.annotations.NullMarked;
