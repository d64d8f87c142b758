package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Access.Permission;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.format.snapshot.KeyGroups;
import dev.quorate.format.snapshot.SnapshotContents;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.view.PermissionText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows what a snapshot contains, one fact per row. */
record SnapshotContentsView(SnapshotContents contents, Optional<SalvageReport> loss) implements TableView {

    @Override
    public Tree tree() {
        StoredCluster cluster = contents.cluster();
        SnapshotStatus status = contents.status();
        var fields = Tree.fields()
                .put("revision", status.revision())
                .put("hash", Integer.toUnsignedLong(status.hash()))
                .put("keys", status.liveKeys())
                .put("entries", status.entries())
                .put("size", status.totalSize())
                .put("clusterVersion", version())
                .put("storageVersion", storageVersion())
                .put("raftIndex", cluster.consistentIndex())
                .put("raftTerm", cluster.term())
                .put("members", Tree.array(cluster.members(), this::tree))
                .put("auth", cluster.authentication())
                .put("users", Tree.array(cluster.users(), SnapshotContentsView::tree))
                .put("roles", Tree.texts(cluster.roles().keySet()))
                .put("alarms", Tree.texts(cluster.alarmTexts()))
                .put("leases", cluster.leases())
                .put("prefixes", Tree.array(contents.groups(), SnapshotContentsView::tree));
        loss.ifPresent(report -> fields.put("salvage", report.tree()));
        return fields.build();
    }

    private Tree tree(Member member) {
        return Tree.fields()
                .put("id", member.hexId())
                .put("name", member.name())
                .put("peerURLs", Tree.texts(member.peerUrls()))
                .put("clientURLs", Tree.texts(member.clientUrls()))
                .put("learner", member.learner())
                .build();
    }

    private static Tree tree(StoredCluster.User user) {
        return Tree.fields()
                .put("name", user.name())
                .put("roles", Tree.texts(user.roles()))
                .build();
    }

    private static Tree tree(KeyGroups.Group group) {
        return Tree.fields()
                .put("prefix", Tree.of(group.prefix().unsafeArray()))
                .put("keys", group.keys())
                .put("size", group.size())
                .build();
    }

    private String version() {
        return contents.cluster().clusterVersion().map(EtcdVersion::toString).orElse("");
    }

    private String storageVersion() {
        return contents.status().storageVersion().map(EtcdVersion::toString).orElse("");
    }

    @Override
    public Table table() {
        return table(false);
    }

    @Override
    public Table forPerson(Table table) {
        return table(true);
    }

    private Table table(boolean forPerson) {
        List<List<String>> rows = new ArrayList<>();
        addFigures(rows);
        addCluster(rows);
        for (KeyGroups.Group group : forPerson ? subgroupsFirst() : contents.groups()) {
            String prefix = group.prefix().isEmpty()
                    ? "keys without /"
                    : (forPerson && hasSubgroups(group) ? "other keys in " : "keys in ") + shown(group);
            String text = String.format(
                    Locale.ROOT, forPerson ? "%,d (%s)" : "%,d, %s", group.keys(), ByteSize.text(group.size()));
            rows.add(new Cells().text(prefix).cell(Cell.of(group.keys()).shownAs(text)));
        }
        return Table.leftAligned(List.of("what", "value"), rows);
    }

    /** A row of "other keys" follows the rows that it excludes. */
    private List<KeyGroups.Group> subgroupsFirst() {
        return contents.groups().stream()
                .sorted(Comparator.comparingInt(
                        group -> hasSubgroups(group) ? -group.prefix().length() : Integer.MIN_VALUE))
                .toList();
    }

    /** The keys of a longer prefix are counted only in its own row. */
    private boolean hasSubgroups(KeyGroups.Group group) {
        return contents.groups().stream()
                .anyMatch(other -> !other.equals(group) && other.prefix().startsWith(group.prefix()));
    }

    private static String shown(KeyGroups.Group group) {
        return Quoting.shown(group.prefix().unsafeArray());
    }

    private void addFigures(List<List<String>> rows) {
        SnapshotStatus status = contents.status();
        rows.add(List.of("cluster version", version()));
        status.storageVersion().ifPresent(version -> rows.add(List.of("storage version", version.toString())));
        rows.add(new Cells().text("revision").number(status.revision()));
        rows.add(new Cells().text("raft index").number(contents.cluster().consistentIndex()));
        rows.add(List.of("hash", Integer.toHexString(status.hash())));
        rows.add(new Cells().text("size").bytes(status.totalSize()));
        rows.add(new Cells().text("keys").number(status.liveKeys()));
        loss.ifPresent(report -> rows.add(List.of(
                "salvaged",
                "not exact; uncertain keys: " + report.loss().uncertain().size())));
        rows.add(new Cells().text("leases").number(contents.cluster().leases()));
    }

    private void addCluster(List<List<String>> rows) {
        StoredCluster cluster = contents.cluster();
        for (Member member : cluster.members()) {
            String role = member.learner() ? ", learner" : "";
            rows.add(List.of(
                    "member " + member.name(), member.hexId() + ", " + String.join(", ", member.peerUrls()) + role));
        }
        cluster.alarmTexts().forEach(alarm -> rows.add(List.of("alarm", alarm)));
        rows.add(new Cells()
                .text("authentication")
                .cell(Cell.of(cluster.authentication()).shownAs(cluster.authentication() ? "on" : "off")));
        cluster.users().forEach(user -> rows.add(List.of("user " + user.name(), String.join(", ", user.roles()))));
        cluster.roles().forEach((role, permissions) -> rows.add(List.of("role " + role, text(permissions))));
    }

    private static String text(List<Permission> permissions) {
        return permissions.stream()
                .map(permission -> permission.type().name().toLowerCase(Locale.ROOT) + " "
                        + PermissionText.cell(permission.range()))
                .collect(Collectors.joining("; "));
    }

    @Override
    public void lines(LineSink out) {
        table().rows().forEach(row -> out.line(String.join(": ", row)));
    }
}
