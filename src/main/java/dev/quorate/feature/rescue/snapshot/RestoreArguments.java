package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import java.nio.file.Path;
import java.util.Optional;

/** The flags of {@code snapshot restore}, with etcdctl's defaults. */
final class RestoreArguments {

    private static final ValueType<String> DIRECTORY =
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY);
    private static final String PEER_URL = "http://localhost:2380";

    private static final Flag<String> DATA_DIRECTORY =
            Flag.value("data-dir", DIRECTORY, "", "data directory to create (default: NAME.etcd)");
    private static final Flag<String> WAL_DIRECTORY = Flag.value(
            "wal-dir", DIRECTORY, "", "directory of the write-ahead log (default: inside the data directory)");
    private static final Flag<String> NAME =
            Flag.value("name", ValueTypes.TEXT.named("name"), "default", "name of the member");
    private static final Flag<String> INITIAL_CLUSTER = Flag.value(
            "initial-cluster", ValueTypes.TEXT, "default=" + PEER_URL, "all members of the new cluster: NAME=URL,...");
    private static final Flag<String> TOKEN = Flag.value(
            "initial-cluster-token",
            ValueTypes.TEXT,
            "etcd-cluster",
            "cluster token; a new token prevents members of the old cluster from joining");
    private static final Flag<String> PEER_URLS =
            Flag.value("initial-advertise-peer-urls", ValueTypes.TEXT, PEER_URL, "peer URLs of this member");
    private static final Flag<Boolean> SKIP_HASH_CHECK = Flag.bool(
            "skip-hash-check", "accept a file without a SHA-256 checksum, such as a copy from a data directory");
    private static final Flag<Long> BUMP_REVISION = Flag.value(
            "bump-revision",
            ValueTypes.INT64,
            0L,
            "amount to add to the newest revision, so that revisions never go backwards");
    private static final Flag<Boolean> MARK_COMPACTED = Flag.bool(
            "mark-compacted",
            "mark old revisions as compacted after --bump-revision, so that clients reload their data");
    private static final Flag<Long> MEMORY_MAP = Flag.value(
            "initial-memory-map-size",
            ValueTypes.INT64,
            0L,
            "initial size of the database's memory map, in bytes (0: etcd's default)");

    private RestoreArguments() {}

    static CommandSpec.Builder declaration() {
        return CommandSpec.named("snapshot restore", "Restores a snapshot into the data directory of a new member")
                .details("""
                    Run this command for each member of the new cluster, with the same file. The snapshot is verified
                    first, and the data directory must be empty or absent. The command requires etcdutl (before 3.5,
                    etcdctl) of the snapshot's version, either on PATH or downloaded by the sandbox.

                      snapshot restore backup.db --name etcd1 --data-dir /var/lib/etcd \\
                        --initial-cluster etcd1=https://10.0.0.1:2380,etcd2=https://10.0.0.2:2380 \\
                        --initial-advertise-peer-urls https://10.0.0.1:2380 --initial-cluster-token restored-1
                      snapshot restore rclone:s3:backups/prod --at 10:42 --data-dir restored.etcd
                    """)
                .flags(
                        DATA_DIRECTORY,
                        WAL_DIRECTORY,
                        NAME,
                        INITIAL_CLUSTER,
                        TOKEN,
                        PEER_URLS,
                        SKIP_HASH_CHECK,
                        BUMP_REVISION,
                        MARK_COMPACTED,
                        MEMORY_MAP,
                        PointFlags.AT,
                        PointFlags.REVISION);
    }

    /** @throws OperatorException if the flags contradict each other */
    static RestoreRequest request(Values values, String file) {
        long bump = values.get(BUMP_REVISION);
        if (bump < 0) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, "--bump-revision cannot be negative: " + bump);
        }
        if (bump > 0 != values.get(MARK_COMPACTED)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--mark-compacted required if --bump-revision > 0",
                    "use both flags, so that clients do not mistake new revisions for old ones");
        }
        RestoreRequest.Member member = new RestoreRequest.Member(
                values.get(NAME), values.get(PEER_URLS), values.get(INITIAL_CLUSTER), values.get(TOKEN));
        String data = values.get(DATA_DIRECTORY).isEmpty() ? member.name() + ".etcd" : values.get(DATA_DIRECTORY);
        Optional<Path> wal = Optional.of(values.get(WAL_DIRECTORY))
                .filter(text -> !text.isEmpty())
                .map(Path::of);
        return new RestoreRequest(
                Path.of(file),
                new RestoreRequest.Directories(Path.of(data), wal),
                member,
                values.get(SKIP_HASH_CHECK),
                new RestoreRequest.Tuning(bump, values.get(MEMORY_MAP)));
    }
}
