package dev.quorate.testing.etcd;

import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes a database for {@code scripts/bench}, which runs this file from its source. The words are the new file and the number of
 * revisions. Each creates a key of about 40 bytes with a value of 32.
 */
public final class BenchDatabase {

    private BenchDatabase() {}

    public static void main(String[] words) throws IOException {
        try (var writer = new BoltWriter(PrivateFiles.open(Path.of(words[0])))) {
            for (String name : List.of(
                    "alarm",
                    "auth",
                    "authRoles",
                    "authUsers",
                    "cluster",
                    "key",
                    "lease",
                    "members",
                    "members_removed",
                    "meta")) {
                BoltWriter.BucketWriter bucket = writer.bucket(name.getBytes(StandardCharsets.UTF_8));
                if (name.equals("key")) {
                    writeKeys(bucket, Long.parseLong(words[1]));
                }
                bucket.end();
            }
            writer.finish();
        }
    }

    private static void writeKeys(BoltWriter.BucketWriter bucket, long count) throws IOException {
        for (long revision = 2; revision < count + 2; revision++) {
            ProtobufMessage entry = new ProtobufMessage()
                    .text(1, "/registry/events/team-" + revision % 200 + "/object-" + revision)
                    .number(2, revision)
                    .number(3, revision)
                    .number(4, 1)
                    .text(5, "v".repeat(32));
            bucket.put(ByteBuffer.allocate(17).putLong(revision).put((byte) '_').array(), entry.toArray());
        }
    }
}
