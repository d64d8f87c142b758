package dev.quorate.adapter.etcd;

/** @param previous whether to return the deleted keys and values */
public record DeleteRequest(KeyRange range, boolean previous) {}
