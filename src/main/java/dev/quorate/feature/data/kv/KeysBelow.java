package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;

/** Points an operator who has asked for a directory as if it were a key to {@code --prefix}. */
record KeysBelow(Keys keys) {

    /** For a {@code request} that has found nothing. Only a terminal gets the note, and only then are the keys counted. */
    void pointTo(RangeRequest request, Invocation line) {
        if (line.format() != OutputFormat.AUTO || !request.range().isSingle()) {
            return;
        }
        String key = RawText.of(request.range().key().unsafeArray());
        String prefix = key.endsWith("/") ? key : key + "/";
        long count = count(KeyRange.prefix(Bytes.wrap(RawText.bytes(prefix))), request);
        if (count > 0) {
            line.note("no key %s, but %s below it: get %s --prefix"
                    .formatted(Quoting.of(key), count == 1 ? "1 key lies" : count + " keys lie", Quoting.of(prefix)));
        }
    }

    /** 0 if they cannot be counted, as when the user may read only the one key. */
    private long count(KeyRange range, RangeRequest like) {
        try {
            return keys.range(RangeRequest.of(range)
                            .withRevision(like.revision())
                            .withCountOnly(true)
                            .withSerializable(true))
                    .count();
        } catch (OperatorException e) {
            return 0;
        }
    }
}
