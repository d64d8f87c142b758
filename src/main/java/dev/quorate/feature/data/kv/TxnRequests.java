package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Operation;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CheckedCommand;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.RequestWords;
import dev.quorate.kernel.command.Values;
import java.util.List;

/**
 * Parses the requests of a transaction.
 *
 * @param line that of the {@code txn} command
 * @param strict whether deleting a range requires {@code --range}, which input for etcdctl does not have
 */
record TxnRequests(CheckedCommand line, boolean strict) {

    private static final CommandSpec PUT = PutArguments.declaration().runs(invocation -> {});
    private static final CommandSpec GET = GetArguments.declaration().runs(invocation -> {});
    private static final CommandSpec DELETE = DeleteArguments.declaration().runs(invocation -> {});

    Operation of(String text) {
        List<String> words = RequestWords.split(text);
        if (words.size() < 2) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT, "invalid txn request: " + text, "write get KEY, put KEY VALUE or del KEY");
        }
        Values request = line.bind(List.of(PUT, GET, DELETE), words);
        if (request.command().equals(PUT)) {
            return new Operation.Put(PutArguments.request(request, () -> Bytes.EMPTY));
        }
        if (request.command().equals(GET)) {
            return new Operation.Range(GetArguments.requestWithin(request));
        }
        if (strict) {
            DeleteArguments.requireRangeSaid(request, line.assumeYes());
        }
        return new Operation.Delete(DeleteArguments.request(request));
    }
}
