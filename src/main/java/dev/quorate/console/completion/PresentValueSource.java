package dev.quorate.console.completion;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.TypedWords;
import dev.quorate.kernel.command.ValueFile;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.RawText;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.util.concurrent.atomic.AtomicLong;

/** Proposes the value that a key has, so that it can be edited on the line, or files after {@code @./}. */
final class PresentValueSource implements CompletionSource {
    /** In characters. A longer value is better changed with {@code edit}. */
    private static final int MAX_LENGTH = 1000;

    private final Sessions sessions;
    private final Connections connections;
    private final Lookups lookups;

    /** Part of the name of a query, so that no answer is used at a later prompt: a line may have changed the value. */
    private final AtomicLong prompts = new AtomicLong();

    PresentValueSource(Sessions sessions, Connections connections, Lookups lookups) {
        this.sessions = sessions;
        this.connections = connections;
        this.lookups = lookups;
    }

    @Override
    public CompletionKind kind() {
        return CompletionKind.VALUE;
    }

    @Override
    public Proposals propose(String typed) {
        return ValueFile.isPath(typed)
                ? new FileSource(CompletionKind.FILE)
                        .propose(typed.substring(1))
                        .only(name -> Quoting.of(name).equals(name))
                        .each(file -> file.behind("@"))
                : Proposals.NONE;
    }

    @Override
    public Proposals proposeAfter(TypedWords before, String typed) {
        if (before.arguments().isEmpty()) {
            return propose(typed);
        }
        String key = before.arguments().getLast();
        if (ValueFile.isPath(typed) || sessions.standing().options().secrets().hides(key)) {
            return propose(typed);
        }
        Proposals found = lookups.ask("value " + prompts.get() + " " + key, soFar -> present(key));
        return found.only(value -> !sessions.standing().options().secrets().hides(value));
    }

    @Override
    public void prepare() {
        prompts.incrementAndGet();
    }

    private Proposals present(String key) {
        RangeRequest request = RangeRequest.of(KeyRange.single(Bytes.of(key))).withSerializable(true);
        return Proposals.all(connections.clientInBackground().stream()
                .flatMap(client -> client.keys().range(request).keyValues().stream())
                .map(found -> found.value().word())
                .filter(PresentValueSource::fitsALine)
                .map(Proposal::of)
                .toList());
    }

    private static boolean fitsALine(String value) {
        return !value.isEmpty()
                && value.length() <= MAX_LENGTH
                && RawText.isUnicode(value)
                && value.indexOf('\0') < 0
                && !ValueFile.isPath(value);
    }
}
