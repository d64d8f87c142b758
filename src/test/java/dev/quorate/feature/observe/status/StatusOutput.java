package dev.quorate.feature.observe.status;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.Depth;
import dev.quorate.diagnosis.evidence.LocalRecords;
import dev.quorate.diagnosis.evidence.ServingEvidence;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.ViewWriter;
import dev.quorate.session.health.MemberHashes;
import dev.quorate.session.health.ProbeResult;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The lines below the table of {@code status}, and its exit status. */
public final class StatusOutput {

    private StatusOutput() {}

    /** The part of {@code all} that {@code status} would have. */
    public static Diagnosis diagnosis(ClusterEvidence all) {
        ProbeResult result = all.state().map(ProbeResult.class::cast).orElse(new ProbeResult.Nothing(List.of()));
        var records = new LocalRecords(
                all.records().now(),
                all.records().remembered(),
                List.of(),
                false,
                all.site().recovery().isPresent());
        ClusterEvidence seen = ClusterEvidence.ofEndpoints(
                result,
                "",
                ServingEvidence.of(MemberHashes.NONE, all.client().serving().quotas()),
                all.past().highest().filter(_ -> all.quorum()),
                records);
        return DiagnosisRules.assess(seen.with(
                        Depth.ENDPOINTS,
                        Readings.of(all.readings().members(), all.readings().backups())))
                .diagnosis();
    }

    public static String of(ClusterEvidence all) {
        Diagnosis diagnosis = diagnosis(all);
        var backups = KnownBackups.NONE.with(all.readings().backups().continuous());
        StatusReport report = all.state()
                .<StatusReport>map(state -> new MembersReport(
                        Optional.empty(),
                        state,
                        Readings.of(
                                state.members().stream().map(MemberReadings::of).toList(), Readings.Backups.NONE),
                        all.records().now(),
                        backups,
                        diagnosis))
                .orElse(new UnreachableReport(Optional.empty(), List.of(), diagnosis, Optional.empty()));
        var out = new ByteArrayOutputStream();
        new ViewWriter(out, Surface.PIPE).write(report.view(), OutputFormat.SIMPLE);
        int rows = all.state().map(state -> state.members().size()).orElse(0);
        return out.toString(StandardCharsets.UTF_8)
                        .lines()
                        .skip(1 + rows)
                        .filter(line -> !line.startsWith("revision ") && !line.startsWith("etcd "))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining())
                + "exit " + exit(report);
    }

    private static int exit(StatusReport report) {
        try {
            report.requireWorking();
            return 0;
        } catch (OperatorException e) {
            return e.failure().exitCode().status();
        }
    }
}
