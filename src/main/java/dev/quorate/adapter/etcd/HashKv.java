package dev.quorate.adapter.etcd;

/** @param hash unsigned, of all keys up to the requested revision; @param compactRevision of the member */
public record HashKv(ResponseHeader header, int hash, long compactRevision, long hashRevision) {}
