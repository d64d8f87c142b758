package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@code snapshot drill}.
 *
 * @param took from the start of the restore until the member served
 */
record RestoreDrillView(EtcdVersion etcd, long revision, Figures file, Figures restored, Duration took)
        implements TableView {

    /** @param hash of the key history, unsigned */
    record Figures(int hash, long keys) {

        private Tree tree() {
            return Tree.fields()
                    .put("hash", Integer.toUnsignedLong(hash))
                    .put("keys", keys)
                    .build();
        }

        private List<String> row(String source) {
            return new Cells().text(source).number(keys).number(Integer.toUnsignedLong(hash));
        }
    }

    /** @throws OperatorException if the member served other data than the file has */
    void requirePassed() {
        if (!passed()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the restored data differs from the snapshot",
                    "save a new snapshot, and run snapshot drill on it");
        }
    }

    private boolean passed() {
        return file.equals(restored);
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("passed", passed())
                .put("etcdVersion", etcd.toString())
                .put("revision", revision)
                .put("file", file.tree())
                .put("restored", restored.tree())
                .put("milliseconds", took.toMillis())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("data", "keys", "hash"), List.of(file.row("file"), restored.row("restored")))
                .withCaption(summary());
    }

    @Override
    public void lines(LineSink out) {
        table().writeLines(out);
        out.line(summary());
    }

    private String summary() {
        return String.format(
                Locale.ROOT,
                "%s: etcd %s served revision %d after %.1f s",
                passed() ? "passed" : "failed",
                etcd,
                revision,
                took.toMillis() / 1e3);
    }
}
