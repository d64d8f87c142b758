/**
 * The implementation of {@link dev.quorate.adapter.etcd} on gRPC. The only package that may use io.etcd, io.grpc and io.netty.
 *
 * <p>jetcd's own client is not used. Measured on a three-member cluster, its defaults hang forever on every connection
 * failure, a paused member blocks a call for 40 s, futures stay open after close, and maintenance calls connect again each
 * time. Its API also lacks fields (compacted revision, fragments, lease conditions) and whole calls (lease list, auth status,
 * downgrade). So this package uses only jetcd's generated messages and stubs, on its own channels: one kept channel per
 * endpoint, and a deadline on every call. What the stubs lack is generated from {@code src/main/protobuf/quorate.proto}.
 *
 * <p>Decisions and their reasons:
 *
 * <ul>
 *   <li>The transport is grpc-netty, because no other transport is available in the same version. Channels use BoringSSL
 *       (netty-tcnative): the JDK's key exchange and AES are slow until C2 compiles them, which a single line never waits for.
 *       The JDK verifies the server's certificates in either case. Its TLS is used if BoringSSL is missing, does not support
 *       the client's key, or fails at a server that the JDK can talk to.
 *   <li>The package has its own event loop with one thread. {@link dev.quorate.adapter.etcd.EtcdClient#close} must stop it: a JVM that
 *       exits while a thread is in a native select waits 300 ms for it (HotSpot's {@code VM_Exit}), nearly half of what a
 *       one-line command may take.
 *   <li>Calls run on the event loop and complete futures. The caller waits for them, and cancels the call when interrupted.
 *   <li>The first endpoint that is ready within the dial timeout is used, and later calls stay with it. Each connection
 *       attempt starts 250 ms after the one before it. gRPC's own name resolution and load balancing do not choose the
 *       endpoint, so that the one in use can be named, marked as suspect and avoided.
 *   <li>After a failure, a probe with the JDK's sockets finds out why an endpoint does not answer, because gRPC does not
 *       report TLS alerts and certificates in a usable form.
 * </ul>
 */
@NullMarked
package dev.quorate.adapter.etcd.grpc;

import org.jspecify.annotations.NullMarked;
