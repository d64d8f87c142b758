package dev.quorate.change.recovery;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Predicts the ID that etcd gives a restored cluster. Each recovery has its own token, so the ID shows whose data a member has. */
final class RestoredClusterId {

    private RestoredClusterId() {}

    /** @param founders the entries of {@code initial-cluster}, each {@code NAME=URL} */
    static long of(List<String> founders, String token) {
        Map<String, String> urls = new TreeMap<>();
        founders.stream()
                .sorted()
                .map(entry -> entry.split("=", 2))
                .forEach(entry -> urls.merge(entry[0], entry[1], String::concat));
        ByteBuffer members = ByteBuffer.allocate(Long.BYTES * urls.size());
        urls.values().stream()
                .map(own -> hash((own + token).getBytes(StandardCharsets.UTF_8)))
                .sorted(Long::compareUnsigned)
                .forEach(members::putLong);
        return hash(members.array());
    }

    private static long hash(byte[] content) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(content))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
