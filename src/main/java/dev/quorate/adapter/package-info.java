/**
 * The layer that talks to etcd, to hosts and to X.509. It translates the types and exceptions of libraries into ours.
 */
@NullMarked
package dev.quorate.adapter;

import org.jspecify.annotations.NullMarked;
