package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Endpoint;
import io.grpc.ManagedChannel;

/** A channel that was connected when it was returned, with its endpoint. */
record ReadyChannel(Endpoint endpoint, ManagedChannel channel) {}
