/**
 * Commands for the disk space of member databases: {@code defrag}, {@code space}, {@code space recover}.
 *
 * <p>{@code defrag} without {@code --when} and {@code --rolling} behaves like etcdctl's, byte for byte. The other commands
 * run an {@link dev.quorate.change.operation.ApiOperation}: a plan of steps that only needs the etcd API, so that it works on any
 * cluster that responds. They share the step {@link dev.quorate.feature.admin.space.DefragmentMember}. It transfers leadership first,
 * waits until the member has caught up before the next one begins, and refuses to run on releases of etcd that can corrupt
 * data by it.
 */
@NullMarked
package dev.quorate.feature.admin.space;

import org.jspecify.annotations.NullMarked;
