package dev.quorate.adapter.etcd.grpc;

/**
 * What a channel is used for: short calls, which need a fast TLS handshake, or bulk data, which needs a high
 * throughput.
 */
enum Traffic {
    CALLS,
    BULK
}
