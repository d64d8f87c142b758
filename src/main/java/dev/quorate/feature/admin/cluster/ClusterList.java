package dev.quorate.feature.admin.cluster;

import dev.quorate.kernel.output.Cells;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists all cluster files. */
final class ClusterList {

    private static final List<String> COLUMNS = List.of("name", "members", "etcd", "addresses", "faults", "file");

    private ClusterList() {}

    static RowsView of(ClusterFiles files) {
        List<List<String>> rows = new ArrayList<>();
        for (String name : files.names()) {
            ClusterDocument document = ClusterFile.read(files.of(name));
            ClusterSpec spec = document.faulty();
            rows.add(new Cells()
                    .text(name)
                    .number(spec.members().size())
                    .text(spec.etcd().version().toString())
                    .text(String.join(
                            " ", spec.members().stream().map(NodeSpec::address).toList()))
                    .number(document.faults().size())
                    .text(document.file().toString()));
        }
        return new RowsView(
                COLUMNS,
                rows,
                rows.isEmpty() ? "no clusters yet; to create a cluster file, run: cluster init NAME" : "",
                Map.of("faults", "errors in file"));
    }

    /** The token of each cluster, by name, except the one whose file is {@code except}. */
    static Map<String, String> tokens(ClusterFiles files, Path except) {
        Map<String, String> tokens = new LinkedHashMap<>();
        for (String name : files.names()) {
            Path file = files.of(name);
            if (!file.toAbsolutePath().equals(except)) {
                tokens.put(name, ClusterFile.read(file).faulty().token());
            }
        }
        return tokens;
    }
}
