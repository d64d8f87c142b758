package dev.quorate.feature.rescue.recover;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.shared.RecordedChange;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.HostEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.output.Caption;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Foldable;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.ReportView;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.health.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is wrong with a cluster and what to do, then its members in a table, then what was checked.
 *
 * @param repairable whether to mention {@code --repair}
 */
public record AssessmentView(Assessment assessment, boolean repairable) implements TableView, ReportView, Foldable {

    private static final List<String> COLUMNS =
            List.of("member", "condition", "process", "revision", "log term", "log index", "free disk", "version");

    private static final List<String> EXPENDABLE = List.of("version", "free disk", "log index", "log term", "process");

    private static final int CHANGES_SHOWN = 3;

    public AssessmentView(Assessment assessment) {
        this(assessment, false);
    }

    private Diagnosis diagnosis() {
        return assessment.diagnosis();
    }

    private ClusterEvidence evidence() {
        return assessment.evidence();
    }

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("cluster", evidence().cluster())
                .put("condition", diagnosis().condition().word())
                .put("reasons", Tree.texts(diagnosis().reasons()))
                .put("advice", diagnosis().options().tree())
                .put("causes", Tree.array(diagnosis().causes(), Cause::tree))
                .put("diagnosis", diagnosis().tree())
                .put("members", Tree.array(evidence().members(), this::member))
                .putIfTrue("empty", assessment.isEmpty())
                .put("unfinished", Tree.array(evidence().records().unfinished(), UnfinishedOperation::tree))
                .put("recent_changes", Tree.array(evidence().records().changes(), RecordedChange::tree))
                .put("settings", evidence().settings().tree())
                .build();
    }

    private Tree member(MemberEvidence member) {
        Tree.Builder fields = Tree.fields()
                .put("name", member.name())
                .put("condition", assessment.conditionOf(member).word())
                .putIfTrue("learner", !member.votes());
        member.host().ifPresent(host -> fields.put("process", process(host)).put("free_disk", host.free()));
        member.data()
                .ifPresent(data -> fields.put("member_id", Long.toHexString(data.memberId()))
                        .put("cluster_id", Long.toHexString(data.clusterId()))
                        .put("revision", data.revision())
                        .put("highest_revision", data.highestRevision())
                        .put("log_term", data.lastTerm())
                        .put("log_index", data.lastIndex())
                        .put("consistent_index", data.consistentIndex()));
        member.findings()
                .ifPresent(found ->
                        fields.put("snapshot_index", found.installation().snapshotIndex()));
        version(member).ifPresent(version -> fields.put("version", version));
        return fields.build();
    }

    private static String process(HostEvidence host) {
        return host.service().name().toLowerCase(Locale.ROOT);
    }

    /** Without the columns that say nothing. */
    @Override
    public Table table() {
        List<List<String>> rows = evidence().members().stream().map(this::row).toList();
        List<Integer> used = IntStream.range(0, COLUMNS.size())
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).isEmpty()))
                .boxed()
                .toList();
        return Table.leftAligned(COLUMNS, rows)
                .select(used)
                .withCaption(caption())
                .withExpendable(EXPENDABLE.stream()
                        .filter(name -> used.contains(COLUMNS.indexOf(name)))
                        .toList());
    }

    @Override
    public Report report() {
        var parts = new DiagnosisReport(assessment);
        return Report.of(parts.verdict(), diagnosis().emphasis())
                .append(parts.facts())
                .gap()
                .append(parts.advice())
                .gap()
                .fact(repairable ? "Add --repair to have Quorate carry out the repair. It asks before each step." : "");
    }

    /** No cause and no advice is omitted. If they are too long, the verdict is repeated at the end. */
    @Override
    public Stream<View> shorter() {
        return Stream.of(ReportView.of(report().gap()
                .fact(new DiagnosisReport(assessment).verdict(), diagnosis().emphasis())
                .fact("Scroll up for the causes and the next step.")));
    }

    @Override
    public int rowsAfter(Surface surface) {
        return 1;
    }

    private Caption caption() {
        return new Caption(
                String.join("\n", summary()),
                String.join("\n", details()),
                AdviceLines.commands(diagnosis().advice()));
    }

    private List<String> row(MemberEvidence member) {
        MemberCondition condition = assessment.conditionOf(member);
        return new Cells()
                .text(member.name())
                .cell(Cell.of(condition.text() + (member.votes() ? "" : " (learner)"))
                        .with(condition == MemberCondition.SERVES ? Emphasis.NONE : Emphasis.BAD))
                .cell(member.host().map(host -> Cell.of(process(host))).orElse(Cell.NONE))
                .cell(revision(member))
                .cell(member.data().map(data -> Cell.of(data.lastTerm())).orElse(Cell.NONE))
                .cell(member.data().map(data -> Cell.of(data.lastIndex())).orElse(Cell.NONE))
                .cell(member.host()
                        .filter(HostEvidence::knowsFree)
                        .map(host -> Cell.size(host.free()))
                        .orElse(Cell.NONE))
                .cell(version(member).map(Cell::of).orElse(Cell.NONE));
    }

    /** The etcd of k3s or RKE2 shows its release only while it runs. */
    private Optional<String> version(MemberEvidence member) {
        boolean builtIn = assessment.evidence().site().runs().servers().containsKey(member.name());
        return member.version()
                .filter(_ ->
                        !builtIn || member.state().flatMap(MemberState::status).isPresent());
    }

    /** The revision that the member reports, or else that of a running member which has applied exactly the same log. */
    Optional<Long> reportedRevision(MemberEvidence member) {
        return member.state()
                .flatMap(MemberState::status)
                .or(() -> member.data()
                        .filter(DataDirectory::startable)
                        .flatMap(data -> evidence().members().stream()
                                .flatMap(other -> statusAtEndOf(data, other).stream())
                                .findFirst()))
                .map(status -> status.header().revision());
    }

    private static Optional<EndpointStatus> statusAtEndOf(DataDirectory data, MemberEvidence other) {
        boolean sameLog = other.data()
                .filter(its -> its.clusterId() == data.clusterId()
                        && its.log().last().equals(data.log().last()))
                .isPresent();
        if (!sameLog) {
            return Optional.empty();
        }
        return other.state()
                .flatMap(MemberState::status)
                .filter(status -> status.raftAppliedIndex() == data.lastIndex()
                        && status.header().revision() >= data.revision()
                        && status.header().revision() <= data.highestRevision());
    }

    private Cell revision(MemberEvidence member) {
        return reportedRevision(member)
                .map(Cell::of)
                .or(() -> member.data().map(data -> revision(data)))
                .orElse(Cell.NONE);
    }

    private boolean hasRevisionRange(MemberEvidence member) {
        return reportedRevision(member).isEmpty()
                && member.data()
                        .filter(data -> data.highestRevision() > data.revision())
                        .isPresent();
    }

    /** A range if the log has entries that the database does not have yet, because not every entry is a write. */
    private static Cell revision(DataDirectory data) {
        if (!data.knowsRevision()) {
            return Cell.NONE.shownAs("unknown");
        }
        return data.highestRevision() == data.revision()
                ? Cell.of(data.revision())
                : Cell.NONE.shownAs(data.revision() + "–" + data.highestRevision());
    }

    private String verdict() {
        return evidence().cluster() + ": " + diagnosis().verdict();
    }

    private List<String> summary() {
        List<String> lines = new ArrayList<>();
        lines.add(verdict());
        new CauseLines(assessment).first().forEach(reason -> lines.add("  " + reason));
        if (assessment.isEmpty()) {
            lines.add("  " + Assessment.EMPTY);
        }
        lines.addAll(AdviceLines.of(diagnosis().options()));
        return lines;
    }

    List<String> details() {
        List<String> lines = new ArrayList<>();
        new CauseLines(assessment).background().forEach(reason -> lines.add("  " + reason));
        if (diagnosis().healthy()) {
            lines.add("  checked, without writing a key: " + String.join(", ", assessment.passed()));
            if (!diagnosis().concernsClients()) {
                ClientRequirements.of(evidence()).ifPresent(text -> lines.add("  " + text));
            }
        }
        Observation.notChecked(unchecked()).forEach(text -> lines.add("  " + text));
        if (evidence().members().stream().anyMatch(this::hasRevisionRange)) {
            lines.add("  (a revision is shown as a range if the exact one is known only after etcd has started)");
        }
        List<RecordedChange> changes = evidence().records().changes();
        changes.stream()
                .skip(Math.max(0, changes.size() - CHANGES_SHOWN))
                .forEach(change -> lines.add("  recent change: " + change.text()));
        Runbook.named(runbook()).ifPresent(book -> lines.add("more: runbook " + book.name()));
        return lines;
    }

    /** Whether keys were deleted is not the question while the database is too full. */
    List<Observation> unchecked() {
        boolean full = Set.of(ClusterCondition.NO_SPACE, ClusterCondition.ALMOST_FULL)
                .contains(diagnosis().condition());
        return diagnosis().unchecked().stream()
                .filter(each -> !full || each.subject() != Observation.Subject.DELETIONS)
                .toList();
    }

    /** The usual one for a member that is down says to start it, which a member without its data must not do. */
    private String runbook() {
        if (diagnosis().explainsSilence() && diagnosis().steps().getFirst().action() != Action.REPAIR_NETWORK) {
            return "";
        }
        boolean lostData = diagnosis().condition() == ClusterCondition.DEGRADED
                && !evidence().members(MemberCondition::needsData).isEmpty();
        if (!lostData) {
            return diagnosis().condition().runbook();
        }
        return evidence().names(MemberCondition.EMPTY).isEmpty() ? "" : "disk-lost";
    }

    @Override
    public void lines(LineSink out) {
        summary().forEach(out::line);
        table().writeLines(out);
        details().forEach(out::line);
    }

    @Override
    public void fields(LineSink out) {
        summary().forEach(out::line);
        table().writeFields(out);
        details().forEach(out::line);
    }
}
