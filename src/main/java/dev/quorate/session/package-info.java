/**
 * The session: which cluster it uses, with which credentials and settings, and where each of them came from.
 *
 * <p>A {@link dev.quorate.session.Session} is immutable; {@link dev.quorate.session.Sessions} holds the current one and
 * lets a line run with its own; {@link dev.quorate.session.Connections} keeps the clients that belong to sessions.
 *
 * <p><b>Precedence.</b> Each value is taken from the first of these that has it: a flag of the line, {@code set}, the
 * context in use, {@code ETCDCTL_*}, the default. Giving a flag and its variable together is not an error, unlike in etcdctl
 * (etcd#12222); the flag wins.
 *
 * <p><b>The connection is taken as a whole.</b> Endpoints, TLS files and credentials together determine the cluster and the
 * user. While a saved context is in use, the environment is ignored for all of them. A context that is only remembered from an
 * earlier {@code use} does not apply at all to a line from a shell whose endpoints come from a flag or from
 * {@code ETCDCTL_ENDPOINTS}, so that credentials of one cluster are never sent to another by accident. A context that was
 * asked for ({@code --context}, {@code QUORATE_CLUSTER}) or that the prompt shows stays in use when a line gives other
 * endpoints, because they may be other members of the same cluster.
 *
 * <p><b>Nothing crosses to another cluster.</b> {@link dev.quorate.session.SettingName#owner} says what each setting belongs to. A
 * switch drops the connection. A console also keeps a login and {@code set yes} from all endpoints for which they were not given.
 *
 * <p><b>Context at start:</b> {@code --context NAME}, else {@code QUORATE_CLUSTER}, else none if endpoints are given, else the
 * one used last, else none. Without a context, lines go to 127.0.0.1:2379 as in etcdctl. {@code --context ''} means none.
 * On a control-plane node, a session without any endpoint or TLS setting gets those of kubeadm, all together or not at all.
 *
 * <p>A context keeps the user and, optionally, the name of a file whose first line is the password. Otherwise the operator is
 * asked for the password when the first connection is made. Quorate writes such a file only if the operator lets
 * {@code auth enable} keep the login.
 *
 * <p><b>Protection.</b> A context can be marked as protected. The mark is a file next to the context, so it remains when the
 * context is saved again, and applies to every console at once. {@link dev.quorate.session.Protection} reports whether a
 * session is protected, and the console's line executor enforces it. Unlocking is kept in memory only and ends with the
 * process.
 */
@NullMarked
package dev.quorate.session;

import org.jspecify.annotations.NullMarked;
