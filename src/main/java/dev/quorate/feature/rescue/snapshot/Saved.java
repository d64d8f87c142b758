package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;

/**
 * A snapshot that was saved.
 *
 * @param endpoint of the member it was taken from
 * @param size in bytes, including the digest at its end
 * @param sha256 of the database, in hexadecimal
 * @param storageVersion as the member reports it, such as {@code 3.6.0}; empty before etcd 3.6
 */
record Saved(Endpoint endpoint, long size, String sha256, String storageVersion) {}
