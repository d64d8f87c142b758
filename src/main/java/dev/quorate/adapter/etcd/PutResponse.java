package dev.quorate.adapter.etcd;

import java.util.Optional;

/** @param previous the key and value before the write, if requested and if the key existed */
public record PutResponse(ResponseHeader header, Optional<KeyValue> previous) {}
