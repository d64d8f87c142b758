package dev.quorate.adapter.etcd;

import java.util.List;

/** Runs {@code success} if all of {@code compares} hold, else {@code failure}, as one revision. */
public record TxnRequest(List<Compare> compares, List<Operation> success, List<Operation> failure) {
    public TxnRequest {
        compares = List.copyOf(compares);
        success = List.copyOf(success);
        failure = List.copyOf(failure);
    }
}
