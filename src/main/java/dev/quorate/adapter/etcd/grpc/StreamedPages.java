package dev.quorate.adapter.etcd.grpc;

import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeResponse;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads a range through a {@link RangeStream}, and what the stream leaves out from another source. */
final class StreamedPages implements PageSource {

    private final RangeStream stream;
    private final Function<RestOfRange, PageSource> otherwise;
    private RestOfRange rest;
    private @Nullable PageSource others;

    private StreamedPages(RangeStream stream, RestOfRange rest, Function<RestOfRange, PageSource> otherwise) {
        this.stream = stream;
        this.rest = rest;
        this.otherwise = otherwise;
    }

    /** @param otherwise reads what no stream delivers */
    static PageSource open(Calls calls, RestOfRange rest, Function<RestOfRange, PageSource> otherwise) {
        return RangeStream.open(calls, rest.request())
                .<PageSource>map(stream -> new StreamedPages(stream, rest, otherwise))
                .orElseGet(() -> otherwise.apply(rest));
    }

    @Override
    public List<KeyValue> next() {
        if (others != null) {
            return others.next();
        }
        List<KeyValue> part = stream.next().map(RangeResponse::getKvsList).orElse(List.of());
        if (!part.isEmpty()) {
            rest = rest.after(part);
            return part;
        }
        stream.close();
        others = otherwise.apply(rest);
        return others.next();
    }

    @Override
    public void close() {
        stream.close();
        if (others != null) {
            others.close();
        }
    }
}
