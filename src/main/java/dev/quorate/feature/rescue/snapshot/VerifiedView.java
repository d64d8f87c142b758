package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;
import java.util.Optional;

/** A snapshot that passed verification. */
record VerifiedView(String file, String sha256, SnapshotFile.Inspection inspection, Optional<SalvageReport> loss)
        implements View {

    private String version() {
        return inspection.clusterVersion().map(Object::toString).orElse("");
    }

    private String storageVersion() {
        return inspection.status().storageVersion().map(Object::toString).orElse("");
    }

    @Override
    public Tree tree() {
        SnapshotStatus status = inspection.status();
        var fields = Tree.fields()
                .put("file", file)
                .put("sha256", sha256)
                .put("hash", Integer.toUnsignedLong(status.hash()))
                .put("revision", status.revision())
                .put("totalKey", status.liveKeys())
                .put("totalSize", status.totalSize())
                .put("pages", inspection.pages())
                .put("clusterVersion", version())
                .put("storageVersion", storageVersion());
        loss.ifPresent(report -> fields.put("salvage", report.tree()));
        return fields.build();
    }

    @Override
    public Table table() {
        SnapshotStatus status = inspection.status();
        return new Table(
                List.of(
                        "file",
                        "revision",
                        "total keys",
                        "total size",
                        "cluster version",
                        "storage version",
                        "SHA-256"),
                List.of(new Cells()
                        .text(file)
                        .number(status.revision())
                        .number(status.liveKeys())
                        .bytes(status.totalSize())
                        .text(version())
                        .text(storageVersion())
                        .text(sha256)));
    }

    @Override
    public void lines(LineSink out) {
        SnapshotStatus status = inspection.status();
        out.line(file + (loss.isPresent() ? " is unchanged since its salvage" : " is intact") + ": revision "
                + status.revision() + ", " + status.liveKeys() + " keys, " + ByteSize.text(status.totalSize())
                + ", SHA-256 " + sha256);
    }

    @Override
    public void fields(LineSink out) {
        SnapshotStatus status = inspection.status();
        out.line("\"File\" : " + GoText.quote(file));
        out.line("\"SHA256\" : " + GoText.quote(sha256));
        out.line("\"Hash\" : " + Integer.toUnsignedString(status.hash()));
        out.line("\"Revision\" : " + status.revision());
        out.line("\"Keys\" : " + status.liveKeys());
        out.line("\"Size\" : " + status.totalSize());
        out.line("\"Pages\" : " + inspection.pages());
        out.line("\"ClusterVersion\" : " + GoText.quote(version()));
        out.line("\"StorageVersion\" : " + GoText.quote(storageVersion()));
    }
}
