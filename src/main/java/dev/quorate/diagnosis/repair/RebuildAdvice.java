package dev.quorate.diagnosis.repair;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.StaticPods;
import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.KubeadmNodes;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.MemberFindings;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.store.Integrity;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.session.health.SizeLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What to do if the whole cluster needs other data: that of a snapshot, or of one member. */
public record RebuildAdvice(Repairs repairs, ClusterEvidence evidence) {
    /** A manifest has the time at which saving began, a file that at which it ended. */
    private static final Duration SAME_SNAPSHOT = Duration.ofMinutes(1);

    /** Advice to keep the data of {@code member}, although others have a quorum. */
    public Advice continueFrom(String member) {
        return continueFrom(
                member,
                "replaces the data of all members with the data of " + member,
                Loss.of(Loss.Kind.MAJORITY_WRITES));
    }

    public Advice continueFrom(String member, String effect, Loss loss) {
        return ifHostsGone(repairs.step(Action.FORCE_FROM_MEMBER, List.of(member), without(), effect)
                .losing(loss));
    }

    /** One option for each of {@code members}, which have different histories. Only the operator knows whose writes count. */
    public RepairOptions chooseAmong(List<String> members) {
        return members.stream()
                .map(name -> RepairOptions.of(continueFrom(name).onlyIf(Precondition.Kind.DATA_WANTED, List.of(name))))
                .reduce(RepairOptions.NONE, RepairOptions::or);
    }

    /** The options if {@code best} has writes that the majority has lost. */
    public RepairOptions keep(MemberEvidence best) {
        return startHosts().or(orRestore(continueFrom(best.name()), best.data().orElseThrow()));
    }

    /** A recovery gives up the hosts that do not answer, and these may have newer data. */
    public Advice ifHostsGone(Advice advice) {
        return repairs.ifLost(advice, silent());
    }

    /** None if this machine has no snapshot. */
    public RepairOptions restore() {
        return evidence.past()
                .snapshot()
                .map(snapshot -> RepairOptions.of(
                        ifHostsGone(repairs.step(Action.RESTORE, word(snapshot), without(), skipped(snapshot))
                                .losing(losing(snapshot)))))
                .orElse(RepairOptions.NONE);
    }

    /** The options if no member has usable data. */
    public RepairOptions otherData() {
        RepairOptions restore = restoreOr(restoreOther("this machine has no snapshot, so copy one here first"));
        return startHosts()
                .or(fetchScheduled(false))
                .or(
                        evidence.past().snapshot().isPresent()
                                ? restore.or(salvage())
                                : salvage().or(restore));
    }

    /** The restore of the snapshot, or else {@code other}. */
    public RepairOptions restoreOr(Advice other) {
        return evidence.past().snapshot().isPresent() ? restore() : RepairOptions.of(other);
    }

    /** None unless a member has a damaged database and a log. How much that gives is known only from the plan. */
    public RepairOptions salvage() {
        return salvageAfter(LogPosition.START);
    }

    /** {@code others}, and a salvage if it has later writes than {@code best}. Data that was never damaged is recommended first. */
    public RepairOptions orSalvage(RepairOptions others, DataDirectory best) {
        RepairOptions salvage = salvageAfter(best.kept());
        return best.integrity() instanceof Integrity.Damaged ? salvage.or(others) : others.or(salvage);
    }

    private RepairOptions salvageAfter(LogPosition kept) {
        return evidence.members().stream()
                .filter(member -> member.mayBeSalvaged()
                        && member.data().orElseThrow().log().last().compareTo(kept) > 0)
                .max(Comparator.comparing(
                        member -> member.data().orElseThrow().log().last()))
                .map(member -> RepairOptions.of(ifHostsGone(repairs.step(
                                Action.FORCE_NEW_CLUSTER,
                                List.of(member.name()),
                                " --salvage" + without(),
                                ", using the undamaged pages of its database",
                                "; the plan says which, before it asks")
                        .losing(Loss.of(Loss.Kind.DAMAGED_FILES)))))
                .orElse(RepairOptions.NONE);
    }

    /** For a cluster none of whose machines answers. */
    public Advice restoreElsewhere() {
        Optional<LastSnapshot> snapshot = evidence.past().snapshot();
        String remark = snapshot.map(RebuildAdvice::skipped).orElse("; no snapshot was found on this machine");
        return ifHostsGone(repairs.machines()
                .restoreElsewhere(silent(), snapshot.map(this::word).orElse("FILE"), remark)
                .losing(snapshot.map(RebuildAdvice::losing).orElse(Loss.of(Loss.Kind.AFTER_SNAPSHOT))));
    }

    private static String skipped(LastSnapshot snapshot) {
        return damaged(snapshot.skipped())
                + snapshot.elsewhere()
                        .map(file -> "; a newer snapshot was saved as %s, which you can restore instead"
                                .formatted(Quoting.of(file.toString())))
                        .orElse("");
    }

    private static String damaged(List<Path> files) {
        if (files.isEmpty()) {
            return "";
        }
        return files.size() == 1
                ? "; the newer snapshot %s is damaged or unreadable"
                        .formatted(files.getFirst().getFileName())
                : "; %d newer snapshots are damaged or unreadable".formatted(files.size());
    }

    /** Advice to restore a snapshot that the operator must choose. */
    public Advice restoreOther(String which) {
        return ifHostsGone(
                repairs.step(Action.RESTORE_OTHER, without(), which).losing(Loss.of(Loss.Kind.AFTER_SNAPSHOT)));
    }

    /** {@code recovery} and the restore of the snapshot, if there is one. The one that keeps more than the other comes first. */
    public RepairOptions orRestore(Advice recovery, DataDirectory data) {
        return evidence.snapshotAfter(data).isPresent()
                ? restore().or(recovery)
                : RepairOptions.of(recovery).or(restore());
    }

    /** Advice to copy the newest scheduled snapshot, unless this machine has one that is about as new. */
    public List<Advice> fetchScheduled(boolean asAlternative) {
        Instant covered = evidence.past()
                .snapshot()
                .map(last -> last.saved().plus(SAME_SNAPSHOT))
                .orElse(Instant.MIN);
        return evidence.members().stream()
                .flatMap(
                        member -> member
                                .findings()
                                .flatMap(MemberFindings::lastBackup)
                                .map(saved -> Map.entry(member.name(), saved))
                                .stream())
                .max(Map.Entry.comparingByValue())
                .filter(newest -> newest.getValue().isAfter(covered))
                .map(newest -> {
                    Advice fetch = repairs.step(
                            Action.FETCH_SNAPSHOT, List.of(newest.getKey()), AdviceText.time(newest.getValue()));
                    // As an alternative it leads to a restore, so it is ranked by the loss of that restore.
                    return asAlternative ? ifHostsGone(fetch.losing(Loss.afterSnapshot(0, newest.getValue()))) : fetch;
                })
                .stream()
                .toList();
    }

    /**
     * What is lost if the cluster continues with {@code data}. If the cluster was seen at a revision that {@code data} has, every write
     * before that time is kept.
     */
    public Loss losing(Loss.Kind kind, DataDirectory data) {
        Stream<Instant> seen = evidence.past().seen().stream()
                .filter(entry -> entry.revision() <= data.revision())
                .map(SizeLog.Entry::time);
        Stream<Instant> saved = evidence.past().snapshot().stream()
                .filter(snapshot -> snapshot.revision() <= data.revision())
                .map(LastSnapshot::saved);
        Optional<Instant> since = Stream.concat(seen, saved)
                .filter(time -> time.isAfter(evidence.site().history().since()))
                .max(Comparator.naturalOrder());
        return new Loss(kind, data.revision(), since);
    }

    private static Loss losing(LastSnapshot snapshot) {
        return Loss.afterSnapshot(snapshot.revision(), snapshot.saved());
    }

    /** Commands find a snapshot by its name alone only if its cluster is in use. */
    private String word(LastSnapshot snapshot) {
        Path file = snapshot.file();
        return snapshot.point()
                .orElse(Quoting.of(String.valueOf(evidence.subject().scope().isEmpty() ? file.getFileName() : file)));
    }

    /** The members whose hosts do not answer. */
    public List<String> silent() {
        return evidence.names(MemberCondition.HOST_SILENT);
    }

    /** The flags that exclude the {@link #silent} members, hosts that were reset, and pods that cannot get a volume. */
    public String without() {
        Stream<String> blank = evidence.members().stream()
                .filter(member -> new KubeadmNodes(evidence).joinsLater(member)
                        || (member.has(HostFact.Kind.RESET)
                                && evidence.survivorAmong(evidence.members()).isPresent())
                        || evidence.site().runs().waitsForVolume(member))
                .map(MemberEvidence::name);
        return without(Stream.concat(silent().stream(), blank).toList());
    }

    public static String without(List<String> members) {
        return members.stream().map(name -> " --without " + name).collect(Collectors.joining());
    }

    /** The option to start the hosts that do not answer; none if all answer. */
    public RepairOptions startHosts() {
        return silent().isEmpty()
                ? RepairOptions.NONE
                : RepairOptions.of(repairs.machines().bringBack(silent(), "; they may have the missing data"));
    }

    /** etcd overwrites a damaged database at each start. The kubelet restarts a static pod for as long as it has the manifest. */
    public List<Advice> stopDamaged() {
        boolean pods = evidence.site().kubernetes().pods().isPresent();
        List<String> names = evidence.names(member ->
                member.mayBeSalvaged() && (member.runsOrRestarts() || (pods && member.is(ServiceStatus.State.DEAD))));
        String manifest = ServiceSpec.STATIC_PODS.unit();
        String how = pods
                ? ". On the node, run: mv %s %s"
                        .formatted(StaticPods.DIRECTORY.resolve(manifest), StaticPods.stoppedManifest(manifest))
                : "";
        return names.isEmpty() ? List.of() : List.of(repairs.step(Action.STOP_DAMAGED, names, how));
    }

    /** None unless the only member has a new volume, and its earlier one may still have the data. */
    public List<Advice> fromReleasedVolume() {
        return evidence.site().runs().first(HostFact.Kind.NEW_VOLUME).filter(HostFact::hasRemedy).stream()
                .map(volume -> repairs.step(
                        Action.REMOVE_OBSTACLE,
                        List.of(evidence.members().getFirst().name()),
                        volume.remedy()))
                .toList();
    }
}
