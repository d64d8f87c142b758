package dev.quorate.feature.rescue.recover;

import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.rules.Assessment;
import dev.quorate.kernel.output.Caption;
import dev.quorate.kernel.output.Report;
import java.util.List;
import java.util.Optional;

/** The parts of a diagnosis as a person reads them. */
record DiagnosisReport(Assessment assessment) {

    private Diagnosis diagnosis() {
        return assessment.diagnosis();
    }

    String verdict() {
        return diagnosis().headline(assessment.evidence().cluster()) + ".";
    }

    /** The causes, and what could not be checked. The members and the checks that have passed are details. */
    Report facts() {
        var view = new AssessmentView(assessment);
        var causes = new CauseLines(assessment);
        List<String> empty = assessment.isEmpty() ? List.of(Assessment.EMPTY) : List.of();
        return Report.empty()
                .summary(brief -> brief.append(indented(
                        List.of(causes.essential(), empty, remainingData(view), causes.unchecked(), gaps(view)))))
                .details(full -> full.append(indented(List.of(causes.first(), empty)))
                        .gap()
                        .table(view.table()
                                .withCells("condition", text -> text.replaceFirst("^serves", "serving"))
                                .withCaption(Caption.NONE))
                        .fact(String.join("\n", view.details())));
    }

    private static Report indented(List<List<String>> groups) {
        Report report = Report.empty();
        groups.stream().flatMap(List::stream).flatMap(String::lines).forEach(line -> report.fact("  " + line));
        return report;
    }

    private List<String> gaps(AssessmentView view) {
        return Observation.notChecked(view.unchecked().stream()
                .filter(each -> each.answer() == Observation.Answer.UNKNOWN
                        || (diagnosis().healthy() && each.mayHideFault()))
                .toList());
    }

    /** How far the data of each member goes, if the operator must decide whose data counts. */
    private List<String> remainingData(AssessmentView view) {
        if (diagnosis().advice().stream().noneMatch(step -> step.loss().writes())) {
            return List.of();
        }
        return Cause.merged(assessment.evidence().members().stream()
                .flatMap(member -> revision(view, member)
                        .map(text -> Cause.fact(Cause.Kind.MEMBER_AHEAD, member.name(), "data up to " + text))
                        .stream())
                .toList());
    }

    private Optional<String> revision(AssessmentView view, MemberEvidence member) {
        if (assessment.conditionOf(member) == MemberCondition.DAMAGED) {
            return Optional.empty();
        }
        return view.reportedRevision(member)
                .map(revision -> "revision " + revision)
                .or(() -> member.data()
                        .filter(data -> data.startable() && data.knowsRevision() && data.revision() > 0)
                        .map(data -> (data.highestRevision() > data.revision() ? "at least revision " : "revision ")
                                + data.revision()));
    }

    /** All options, the recommended one first. */
    Report advice() {
        return AdviceLines.report(diagnosis().options());
    }
}
