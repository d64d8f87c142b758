package dev.quorate.adapter.etcd;

/**
 * Which member answered, and its state at that time.
 *
 * @param clusterId unsigned
 * @param memberId unsigned
 * @param revision of the key-value store when the member answered
 * @param raftTerm of the answering member
 */
public record ResponseHeader(long clusterId, long memberId, long revision, long raftTerm) {}
