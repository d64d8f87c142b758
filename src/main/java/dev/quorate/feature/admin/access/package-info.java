/**
 * Users, roles and permissions: {@code auth …}, {@code user …} and {@code role …} with the flags, the output and the exit
 * statuses of etcdctl 3.5, and {@code access can}, which shows whether a user may do something and which role allows it.
 *
 * <p>At a terminal {@code auth enable} asks for confirmation: etcd cannot check root's password while authentication is
 * disabled, and operators who enable it without knowing that password are locked out (etcd issues 8458, 9420, 11971).
 * Passwords are asked for, or read from standard input. Passwords given in the command are kept out of the history and the
 * audit log.
 */
@NullMarked
package dev.quorate.feature.admin.access;

import org.jspecify.annotations.NullMarked;
