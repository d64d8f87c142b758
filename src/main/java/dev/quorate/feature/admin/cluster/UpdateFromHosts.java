package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.step.member.MemberOnHost;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.model.spec.file.SettingPath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Writes the data directories, names and peer URLs that were changed on the hosts into the cluster file, and records the edits of that file
 * as applied that only describe what the hosts have. No host is changed.
 */
final class UpdateFromHosts implements ClusterOperation {

    /** The data directory, the name and the peer URLs. */
    private static final int MAX_EDITS = 3;

    private UnaryOperator<ClusterText> edit = UnaryOperator.identity();

    @Override
    public String name() {
        return "cluster up --update-file";
    }

    /** The owner is asked in {@link #survey}: the command itself also serves those whose settings cannot be changed. */
    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public void survey(OperationContext given) throws InterruptedException {
        MemberOwner.require(OwnerTask.CONFIGURE, given.spec());
        OperationContext cluster = withConfirmedVersion(withConfirmedDirectories(given));
        ClusterText text = new ClusterText(cluster.cluster().document().text());
        for (NodeLayout member : cluster.current()) {
            text = edited(cluster, member, text);
        }
        ClusterText result = text;
        edit = _ -> result;
    }

    /** The directories of each member are judged separately, and then those of the whole cluster. */
    private static OperationContext withConfirmedDirectories(OperationContext given) throws InterruptedException {
        OperationContext cluster = given;
        for (NodeLayout member : given.current()) {
            cluster = ifInUse(cluster, path -> path.isIn("members", member.name()));
        }
        return ifInUse(cluster, path -> path.member().isEmpty());
    }

    /** An edit of directories is a correction if it concerns members that can be reached, and all of those use them. */
    private static OperationContext ifInUse(OperationContext cluster, Predicate<SettingPath> section)
            throws InterruptedException {
        OperationContext edited = taking(cluster, section.and(SettingPath::isDirectory));
        boolean confirmed = false;
        for (NodeLayout member : edited.current()) {
            if (cluster.current().stream().allMatch(old -> new MemberMove(old.node(), member.node()).isNeeded())) {
                if (!usesItsDirectories(member)) {
                    return cluster;
                }
                confirmed = true;
            }
        }
        return confirmed ? edited : cluster;
    }

    /** The files alone may be an outdated copy. */
    private static boolean usesItsDirectories(NodeLayout member) throws InterruptedException {
        Node node = member.node();
        if (!node.files().exists(node.data()) || !node.files().exists(node.logDirectory())) {
            return false;
        }
        if (node.status().alive()) {
            OpenFiles open = OpenFiles.of(node);
            return !open.areUnknown() && open.difference().isEmpty();
        }
        Optional<Path> other = new MemberOnHost(member)
                .configured()
                .flatMap(settings -> settings.path(Setting.DATA_DIR))
                .filter(path -> path.isAbsolute() && !path.equals(node.dataDirectory()));
        return other.isEmpty()
                || !node.files().exists(other.get().resolve("member"))
                || new HostQueries(node.host()).isSameFile(other.get(), node.dataDirectory());
    }

    /** An edit of the version is a correction if most hosts whose version can be read already have it. */
    private static OperationContext withConfirmedVersion(OperationContext cluster) throws InterruptedException {
        OperationContext edited = taking(cluster, path -> path.isIn("etcd"));
        EtcdVersion wanted = edited.spec().etcd().version();
        if (wanted.equals(cluster.spec().etcd().version())) {
            return cluster;
        }
        List<EtcdVersion> found = new ArrayList<>();
        for (Node node : OperationContext.nodes(edited.current())) {
            node.programs().version().ifPresent(found::add);
        }
        int having = Collections.frequency(found, wanted);
        if (having * 2 > found.size()) {
            return edited;
        }
        if (having > 0) {
            CommandNotes.say(
                    "etcd %s is not recorded, because it is on only %d of %d hosts; upgrade the other members first"
                            .formatted(wanted, having, found.size()));
        }
        return cluster;
    }

    private static OperationContext taking(OperationContext cluster, Predicate<SettingPath> edits) {
        return cluster.with(_ ->
                new ClusterText(cluster.cluster().draft().take(edits).document().text()));
    }

    /** The name and the peer URLs are looked up in the data, so one edit can reveal the next. */
    private static ClusterText edited(OperationContext cluster, NodeLayout member, ClusterText before)
            throws InterruptedException {
        int index = cluster.spec().members().indexOf(member.member());
        ClusterText text = before;
        NodeLayout layout = member;
        for (int edits = 0; edits < MAX_EDITS; edits++) {
            MemberOnHost onHost = new MemberOnHost(layout);
            Optional<UnaryOperator<ClusterText>> next = onHost.edit();
            if (next.isEmpty()) {
                break;
            }
            ClusterText changed = next.get().apply(text);
            text = changed;
            layout = cluster.cluster()
                    .with(_ -> changed)
                    .layouts(_ -> member.host())
                    .get(index);
            if (!layout.joined()) {
                // Under that name, it would be taken for a new member.
                throw onHost.refusal().orElseThrow().failure();
            }
        }
        return text;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        OperationContext edited = cluster.with(edit);
        List<String> joined = edited.all().stream()
                .filter(NodeLayout::joined)
                .map(NodeLayout::name)
                .toList();
        boolean renames =
                !edited.cluster().members(List.of()).equals(cluster.cluster().members(List.of()));
        return List.of(
                cluster.updateFile(edit), Stage.of(edited.remember(joined)).onlyIf(renames));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("the cluster file will be changed as shown; no host is changed");
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        invocation.note("next: run 'cluster plan %s' to see what still differs".formatted(cluster.name()));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.UNRESTRICTED;
    }
}
