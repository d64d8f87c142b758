package dev.quorate.adapter.etcd.grpc;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.DeleteRequest;
import dev.quorate.adapter.etcd.DeleteResponse;
import dev.quorate.adapter.etcd.FirstKeys;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.PutResponse;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.TxnRequest;
import dev.quorate.adapter.etcd.TxnResponse;
import dev.quorate.adapter.etcd.UnexpectedResponse;
import dev.quorate.base.failure.OperatorException;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.grpc.CallOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The KV service. */
record GrpcKeys(Calls calls) implements Keys {

    private static final Rpc<io.etcd.jetcd.api.RangeRequest, io.etcd.jetcd.api.RangeResponse> RANGE =
            Rpc.read(KVGrpc.getRangeMethod());
    private static final Rpc<io.etcd.jetcd.api.RangeRequest, io.etcd.jetcd.api.RangeResponse> LOCAL_RANGE =
            RANGE.local();
    private static final Rpc<io.etcd.jetcd.api.PutRequest, io.etcd.jetcd.api.PutResponse> PUT =
            Rpc.write(KVGrpc.getPutMethod());
    private static final Rpc<DeleteRangeRequest, DeleteRangeResponse> DELETE = Rpc.write(KVGrpc.getDeleteRangeMethod());
    private static final Rpc<io.etcd.jetcd.api.TxnRequest, io.etcd.jetcd.api.TxnResponse> TXN =
            Rpc.write(KVGrpc.getTxnMethod());
    private static final Rpc<CompactionRequest, CompactionResponse> COMPACT = Rpc.write(KVGrpc.getCompactMethod());

    @Override
    public RangeResponse range(RangeRequest request) {
        return Responses.range(send(request));
    }

    @Override
    public RangePages pages(RangeRequest request) {
        return new Paging(this::send, this::page, this::large, request).open();
    }

    @Override
    public FirstKeys first(KeyRange range, int count) {
        RangeRequest request = RangeRequest.of(range).withKeysOnly(true).withSerializable(true);
        return RangeStream.open(calls, request)
                .flatMap(stream -> first(stream, count))
                .orElseGet(() -> first(range(request.withLimit(count))));
    }

    /** Reads the stream until there are enough keys, then closes it; empty if the stream ends early. */
    private static Optional<FirstKeys> first(RangeStream stream, int count) {
        List<Bytes> keys = new ArrayList<>();
        try (stream) {
            while (keys.size() < count && !stream.complete()) {
                Optional<io.etcd.jetcd.api.RangeResponse> part = stream.next();
                if (part.isEmpty()) {
                    return Optional.empty();
                }
                part.get().getKvsList().forEach(keyValue -> keys.add(Responses.bytes(keyValue.getKey())));
            }
            return Optional.of(new FirstKeys(keys, !stream.complete(), keys.size()));
        }
    }

    private static FirstKeys first(RangeResponse counted) {
        List<Bytes> keys = counted.keyValues().stream().map(KeyValue::key).toList();
        return new FirstKeys(keys, counted.more(), counted.count());
    }

    private PageSource large(RestOfRange all) {
        return StreamedPages.open(calls, all, rest -> new FetchedPages(this::page, rest));
    }

    /**
     * The first keys of {@code request} that fit into a page. etcd limits an answer by keys and not by bytes, so only an
     * attempt shows that large values follow small ones.
     */
    private io.etcd.jetcd.api.RangeResponse page(RangeRequest request) {
        if (request.limit() == 1) {
            return send(request);
        }
        try {
            return send(request, calls.forPage());
        } catch (OperatorException e) {
            if (e.getCause() instanceof CallFailedException failure && failure.answerWasTooLarge()) {
                return page(request.withLimit(Math.max(1, request.limit() / RestOfRange.GROWTH)));
            }
            throw e;
        }
    }

    @Override
    public PutResponse put(PutRequest request) {
        if (request.ignoreValue() || request.ignoreLease()) {
            NeededVersion.OF_KEEPING.require(calls);
        }
        return Responses.put(calls.call(PUT, Requests.put(request)));
    }

    @Override
    public DeleteResponse delete(DeleteRequest request) {
        return Responses.delete(calls.call(DELETE, Requests.delete(request)));
    }

    @Override
    public TxnResponse transact(TxnRequest request) {
        return Responses.txn(calls.call(TXN, Requests.txn(request)));
    }

    @Override
    public ResponseHeader compact(long revision, boolean physical) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(physical)
                .build();
        return Responses.header(calls.call(COMPACT, request).getHeader());
    }

    private io.etcd.jetcd.api.RangeResponse send(RangeRequest request) {
        return send(request, CallOptions.DEFAULT);
    }

    private io.etcd.jetcd.api.RangeResponse send(RangeRequest request, CallOptions options) {
        io.etcd.jetcd.api.RangeResponse answer =
                calls.call((request.serializable() ? LOCAL_RANGE : RANGE).with(options), Requests.range(request));
        boolean all = !request.countOnly() && request.bounds().isNone();
        if (all && answer.getCount() > 0 && answer.getKvsCount() == 0) {
            throw UnexpectedResponse.of(
                    "a range response that counts " + answer.getCount() + " keys but contains none");
        }
        return answer;
    }
}
