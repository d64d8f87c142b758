/**
 * etcd's API as the rest of the console uses it: value types and small blocking interfaces. Unless documented
 * otherwise, a call ends within the dial and command timeouts, with an answer or an
 * {@link dev.quorate.base.failure.OperatorException} that states the cause and the next step.
 *
 * <p>The implementation is in {@code adapter.etcd.grpc}, the only package that may use io.etcd and io.grpc.
 */
@NullMarked
package dev.quorate.adapter.etcd;

import org.jspecify.annotations.NullMarked;
