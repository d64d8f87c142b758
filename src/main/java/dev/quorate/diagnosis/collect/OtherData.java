package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.format.datadir.DataDirectories;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Searches a host for data that etcd no longer uses, as after a change of its data-dir or its name, or a restore to the wrong place. */
final class OtherData {
    private static final ShellScript SEARCH = ShellScript.file("other-data", "search for other data directories");
    private static final int MAX_READ = 3;

    private OtherData() {}

    /** What a member and its cluster have now; 1 if that is nothing or unknown. */
    record Revisions(long member, long cluster) {

        /** Data that Quorate has moved aside was given up on purpose, so it does not explain why one member is empty. */
        boolean areFarBelow(String directory, long revision) {
            return RevisionRecord.isFarLess(MemberStorage.isParked(directory) ? cluster : member, revision);
        }
    }

    static List<HostFact> beside(Node node, Revisions present) throws InterruptedException {
        List<HostFact> found = new ArrayList<>();
        for (String directory : node.output(SEARCH.reads(node.dataDirectory()))
                .lines()
                .distinct()
                .limit(MAX_READ)
                .toList()) {
            DataDirectories.on(node.host())
                    .read(Path.of(directory))
                    .filter(data -> data.startable() && present.areFarBelow(directory, data.revision()))
                    .ifPresent(data -> found.add(HostFact.of(
                            "unused-data",
                            directory,
                            data.revision(),
                            Long.toHexString(data.clusterId()),
                            node.dataDirectory())));
        }
        if (present.member() == 1 && found.isEmpty()) {
            within(node).ifPresent(found::add);
        }
        return found;
    }

    /** What the entries of the data directory itself say about where the data may be. */
    static Optional<HostFact> within(Node node) throws InterruptedException {
        Path directory = node.dataDirectory();
        List<String> entries = node.files().list(directory);
        if (entries.contains("snap")) {
            return Optional.of(HostFact.of("misplaced-data", directory, node.data()));
        }
        if (entries.stream().anyMatch(name -> name.matches(".*(member|quorate).*"))
                || !new HostQueries(node.host()).isMountPoint(directory)) {
            return Optional.empty();
        }
        Optional<String> foreign =
                entries.stream().filter(name -> !name.equals("lost+found")).findFirst();
        return Optional.of(
                HostFact.of(foreign.isPresent() ? "foreign-mount" : "empty-mount", directory, foreign.orElse("")));
    }
}
