package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.adapter.etcd.OperationResponse;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the ranges that a transaction changed. A transaction that changes nothing creates no revision. */
final class WrittenRanges {

    private WrittenRanges() {}

    static List<KeyRange> of(TxnResponse response, TxnRequest request) {
        return written(response, request).toList();
    }

    private static Stream<KeyRange> written(TxnResponse response, TxnRequest request) {
        List<Operation> operations = response.succeeded() ? request.success() : request.failure();
        int answered = Math.min(operations.size(), response.responses().size());
        return IntStream.range(0, answered)
                .boxed()
                .flatMap(index ->
                        written(operations.get(index), response.responses().get(index)));
    }

    private static Stream<KeyRange> written(Operation operation, OperationResponse response) {
        if (operation instanceof Operation.Put put) {
            return Stream.of(KeyRange.single(put.request().key()));
        }
        if (operation instanceof Operation.Delete delete
                && response instanceof OperationResponse.Delete answer
                && answer.response().deleted() > 0) {
            return Stream.of(delete.request().range());
        }
        if (operation instanceof Operation.Transaction nested
                && response instanceof OperationResponse.Transaction answer) {
            return written(answer.response(), nested.request());
        }
        return Stream.empty();
    }
}
