package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.check.CheckGap;
import dev.quorate.diagnosis.check.CheckOutcome;
import dev.quorate.diagnosis.load.LoadEvidence;
import dev.quorate.diagnosis.load.LoadFinding;
import dev.quorate.diagnosis.load.PathTrial;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.finding.Severity;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Presents what the diagnosis has found about the load, and about the paths that clients use. */
record LoadFindings(LoadEvidence load, Diagnosis diagnosis) {

    private static final String LOAD = "load";
    private static final String PATHS = "client-paths";

    static final List<String> IDS = List.of(LOAD, PATHS, DiskMeasurement.ID);

    List<CheckOutcome> outcomes() {
        return load.equals(LoadEvidence.NONE) ? List.of() : List.of(ofLoad(), ofPaths());
    }

    private CheckOutcome ofLoad() {
        Findings findings = new Findings();
        for (LoadFinding found : load.findings()) {
            findings.add(
                    load.isUrgent(found) ? Severity.WARNING : Severity.NOTE,
                    found.member(),
                    found.text(),
                    found.remedy());
        }
        if (!load.activity().isEmpty()) {
            findings.note(
                    load.activity().stream().map(Cause::text).collect(Collectors.joining("; ")),
                    "to follow the load, run top");
        }
        return new CheckOutcome(LOAD, "metrics", findings.worstFirst(), gaps(load.unchecked().stream()));
    }

    CheckOutcome ofPaths() {
        Findings findings = new Findings();
        // Otherwise, another finding has the steps and the errors that they refer to.
        boolean ongoing = diagnosis.healthy() && !diagnosis.steps().isEmpty();
        List<Cause> refused = diagnosis.causes().stream()
                .filter(cause ->
                        cause.kind() == Cause.Kind.FAILED_REQUESTS || (ongoing && cause.kind() == Cause.Kind.LOG_ENTRY))
                .toList();
        if (!refused.isEmpty()) {
            findings.note(
                    String.join("; ", Cause.merged(refused)),
                    ongoing ? RuleFindings.steps(diagnosis) : "check the logs of the clients for these errors");
        }
        load.unusableGateways()
                .forEach(
                        path -> findings.note(
                                path.member(),
                                path.problem(),
                                "if a client uses HTTP, advertise the client port and set enable-grpc-gateway to true; with client-cert-auth, etcd must also accept its own server certificate from a client (usage clientAuth, trusted CA, client-cert-allowed-hostname)"));
        return new CheckOutcome(
                PATHS,
                "client requests",
                findings.worstFirst(),
                gaps(load.paths().stream().map(PathTrial::observation)));
    }

    private static List<CheckGap> gaps(Stream<Observation> observations) {
        return observations
                .filter(each -> !each.known())
                .map(each -> new CheckGap(
                        each.member(),
                        each.subject().text() + ": " + each.reason(),
                        each.answer() == Observation.Answer.SKIPPED))
                .distinct()
                .toList();
    }
}
