package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.Program;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ssh.SshQuestions;
import dev.quorate.base.time.WorkingClock;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.prompt.HealthProbe;
import dev.quorate.diagnosis.result.Diagnosis;
import dev.quorate.diagnosis.rules.DiagnosisRules;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.testing.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Asks the prompt, {@code status}, {@code doctor} and {@code recover} about the cluster in use, and compares their answers. */
record AllDiagnoses(Path home) {

    /** The conditions that evidence from the hosts may make of one that the endpoints show. */
    private static final Map<String, List<String>> MORE_EXACT = Map.of(
            "degraded",
            List.of("corrupt"),
            "writes-hang",
            List.of("all-damaged"),
            "no-quorum",
            List.of("stopped", "quorum-lost"),
            "tls-failed",
            List.of("certificates-expired"),
            "unknown",
            List.of("stopped", "quorum-lost", "certificates-expired"));

    private record Answer(String condition, String severity, String next) {

        static Answer of(JsonNode output) {
            JsonNode fields = output.path("diagnosis");
            return new Answer(
                    fields.path("condition").asText(),
                    fields.path("severity").asText(),
                    fields.path("next").asText());
        }
    }

    /** Waits until {@code recover} finds {@code condition}, and checks that the others agree. Returns the recommended steps. */
    List<String> agreeOn(String condition, String severity) {
        Program.Result recover = Waits.await(condition)
                .until(
                        () -> program().runScript("recover -w json"),
                        result -> Answer.of(json(result)).condition().equals(condition));
        Answer exact = Answer.of(json(recover));
        Answer status = Answer.of(json(program().runScript("status -w json")));

        assertThat(exact.severity()).as(recover.output()).isEqualTo(severity);
        assertThat(recover.status()).isEqualTo(condition.equals("healthy") ? 0 : 1);
        assertThat(status.severity()).as("status").isEqualTo(severity);
        if (!status.condition().equals(condition)) {
            assertThat(MORE_EXACT.get(status.condition()))
                    .as(status.condition())
                    .contains(condition);
        }
        assertThat(status.next()).isIn(exact.next(), "recover");
        checkDoctor(exact, status);
        // The prompt does not say why no member answers.
        checkPrompt(
                status.condition().equals("tls-failed")
                        ? new Answer("unknown", status.severity(), status.next())
                        : status);
        return List.of(exact.next().split(", then "));
    }

    private void checkDoctor(Answer exact, Answer status) {
        Program.Result doctor = program().runScript("doctor --period 1ms -w json");
        if (List.of("unknown", "tls-failed").contains(status.condition())) {
            assertThat(doctor.status()).isEqualTo(2);
            assertThat(String.join("\n", doctor.error())).contains(exact.next().split(", then "));
            return;
        }
        assertThat(Answer.of(json(doctor))).as("doctor").isEqualTo(exact);
        assertThat(doctor.status())
                .as(doctor.output())
                .isEqualTo(
                        exact.severity().equals("blocker") || exact.condition().equals("unverified") ? 1 : 0);
    }

    private void checkPrompt(Answer status) {
        var clock = new WorkingClock(Clock.systemUTC());
        try (var shared = new SharedServices(
                Map.of("QUORATE_HOME", home.toString()),
                clock,
                new GrpcClients(),
                _ -> new char[0],
                SshQuestions.nobody())) {
            var probe =
                    new HealthProbe(shared.sessions(), shared.connections(), shared.sizes(), shared.diagnosis()::of);
            // The prompt gives members less time than commands do, and checks again every second.
            Waits.await("the prompt").untilAsserted(() -> {
                Diagnosis shown = probe.probeOnce().orElseThrow() instanceof ClusterHealth health
                        ? health.diagnosis()
                        : DiagnosisRules.diagnose(new ProbeResult.Nothing(List.of()));
                assertThat(new Answer(shown.condition().word(), shown.severityWord(), shown.next()))
                        .isEqualTo(status);
            });
        }
    }

    private static JsonNode json(Program.Result result) {
        try {
            return new ObjectMapper().readTree(result.output());
        } catch (IOException e) {
            throw new AssertionError(result.toString(), e);
        }
    }

    Program program() {
        return new Program(home).findingEtcd();
    }

    /** Runs {@code lines}, which must succeed. */
    String type(String lines) {
        return program().scriptSucceeds(lines).text();
    }
}
