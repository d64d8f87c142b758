package dev.quorate.adapter.remote.ssh;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Removes from standard error the line in which a command's shell reports its process group, and passes on the rest.
 */
final class GroupMark {

    static final String WORD = "quorate-process-group";

    private static final int MAX_WAITING_BYTES = 16 * 1024;

    private final Consumer<byte[]> rest;
    private final ByteArrayOutputStream held = new ByteArrayOutputStream();
    private volatile OptionalLong group = OptionalLong.empty();
    private final CountDownLatch searching = new CountDownLatch(1);

    GroupMark(Consumer<byte[]> rest) {
        this.rest = rest;
    }

    void take(byte[] bytes) {
        if (searching.getCount() == 0) {
            rest.accept(bytes);
            return;
        }
        held.writeBytes(bytes);
        String text = held.toString(StandardCharsets.ISO_8859_1);
        int begin = text.indexOf(WORD + " ");
        int end = begin < 0 ? -1 : text.indexOf('\n', begin);
        if (end >= 0) {
            group = number(text.substring(begin + WORD.length() + 1, end).strip());
            release(text.substring(0, begin) + text.substring(end + 1));
        } else if (held.size() > MAX_WAITING_BYTES) {
            release(text);
        }
    }

    /** Empty unless it is a positive number: a signal must not reach the wrong processes. */
    private static OptionalLong number(String word) {
        return word.matches("[1-9][0-9]{0,17}") ? OptionalLong.of(Long.parseLong(word)) : OptionalLong.empty();
    }

    /** Called at the end of the stream: passes on what was held back, since it was not the mark. */
    void finish() {
        if (searching.getCount() > 0) {
            release(held.toString(StandardCharsets.ISO_8859_1));
        }
    }

    /** Waits until the group is known, or is known not to come. */
    void await(Duration timeout) throws InterruptedException {
        var _ = searching.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    OptionalLong group() {
        return group;
    }

    private void release(String text) {
        searching.countDown();
        if (!text.isEmpty()) {
            rest.accept(text.getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
