package dev.quorate.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.model.spec.ServiceSpec.Manager;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberOwnerTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            host facts --context prod                   | PROCESS STATEFULSET
            host logs --explain                         | ''
            recover auth prod                           | CONTAINER STATEFULSET K3S RKE2
            recover force-new-cluster --from a          | ''
            recover force-new-cluster prod --in-place   | PROCESS CONTAINER STATEFULSET K3S RKE2
            member replace a                            | ''
            member replace a --host=10.0.0.9            | STATIC_POD CONTAINER STATEFULSET K3S RKE2
            cluster up                                  | ''
            cluster upgrade 3.6.0                       | STATIC_POD CONTAINER STATEFULSET K3S RKE2
            cluster downgrade 3.5.0                     | STATIC_POD CONTAINER STATEFULSET K3S RKE2
            snapshot schedule status                    | PROCESS STATEFULSET K3S RKE2
            """)
    void aCommandIsRefusedByItsNameAndFlags(String line, String refusing) {
        assertThat(Stream.of(Manager.values())
                        .filter(kind -> MemberRuntimes.of(kind).refusal(line).isPresent())
                        .map(Manager::name))
                .containsExactlyInAnyOrder(refusing.isEmpty() ? new String[0] : refusing.split(" "));
    }

    @Test
    void aRefusalSaysWhy() {
        assertThat(MemberRuntimes.of(Manager.STATEFULSET).refusal("host facts"))
                .contains("a member of the cluster is a StatefulSet pod, not a host");
    }

    @Test
    void everyTaskNamesCommandsAndFlagsThatExist(@TempDir Path home) {
        CommandCatalog catalog = Catalogs.real(home);

        assertThat(Stream.of(OwnerTask.values()).flatMap(task -> task.commands().stream()))
                .allSatisfy(line -> {
                    List<String> parts = List.of(line.split(" --"));
                    assertThat(catalog.find(parts.getFirst()).orElseThrow().flags().stream()
                                    .map(flag -> flag.name()))
                            .containsAll(parts.subList(1, parts.size()));
                });
    }
}
