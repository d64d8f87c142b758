/** How a member that joins or leaves is found in etcd's member list. */
@NullMarked
package dev.quorate.cluster.membership;

import org.jspecify.annotations.NullMarked;
