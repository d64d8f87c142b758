package dev.quorate.adapter.etcd;

/** One answer within a transaction. Its header contains only the revision. */
public sealed interface OperationResponse {

    record Put(PutResponse response) implements OperationResponse {}

    record Range(RangeResponse response) implements OperationResponse {}

    record Delete(DeleteResponse response) implements OperationResponse {}

    record Transaction(TxnResponse response) implements OperationResponse {}
}
