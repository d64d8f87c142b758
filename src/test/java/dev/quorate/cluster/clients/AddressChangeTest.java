package dev.quorate.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.FoundApplication;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.clients.SeenApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressChangeTest {

    @TempDir
    private Path directory;

    /** Carries out one change, and returns whether it took the last old address. */
    private boolean change(String before, String after) throws IOException {
        ClusterDirectory cluster = new ClusterDirectory(directory);
        Files.createDirectories(cluster.state(StateFile.ADDED_ENDPOINTS).path().getParent());
        List<String> wanted = List.of(after.split(" "));
        ClientChange change = AddressChange.of(cluster, List.of(before.split(" ")), wanted, wanted)
                .orElseThrow();
        change.begin(cluster);
        return change.endsOldAccess();
    }

    @Test
    void findsTheLastOldAddressInEachOfTwoMoves() throws IOException {
        assertThat(List.of(change("a b c", "d b c"), change("d b c", "d e c"), change("d e c", "d e f")))
                .containsExactly(false, false, true);
        assertThat(List.of(change("d e f", "g e f"), change("g e f", "g h f"), change("g h f", "g h i")))
                .containsExactly(false, false, true);
    }

    @Test
    void findsItIfTheClusterGrowsAndThenShrinks() throws IOException {
        assertThat(List.of(change("a b", "a b c d"), change("a b c d", "b c d"), change("b c d", "c d")))
                .containsExactly(false, false, true);
    }

    @Test
    void stopsAgainIfTheLastChangeIsRepeated() throws IOException {
        change("a b", "c b");

        assertThat(List.of(change("c b", "c d"), change("c b", "c d"))).containsExactly(true, true);
    }

    @Test
    void waitsForARunningPatroniOnlyBeforeTheLastOldAddressGoes() throws InterruptedException {
        var patroni = new SeenApplication(
                new FoundApplication(Application.PATRONI, "/service/main/"),
                2,
                Duration.ofSeconds(20),
                false,
                List.of());
        var survey = new ApplicationSurvey(List.of(patroni), Optional.empty(), true);
        List<String> before = List.of("https://c:2379", "https://b:2379");
        List<String> after = List.of("https://c:2379", "https://d:2379");
        var last = new ClientNotice(new AddressChange(before, after, Set.of("https://c:2379"), after), survey);
        List<Duration> waits = new ArrayList<>();

        new ClientNotice(new AddressChange(before, after, Set.of(), after), survey)
                .continueUnattended(_ -> {}, waits::add);
        last.continueUnattended(_ -> {}, waits::add);

        assertThat(waits).singleElement().matches(wait -> wait.toSeconds() > 200);
        assertThat(String.join("\n", last.lines()))
                .contains(
                        "Patroni has keys in this cluster (/service/main/)",
                        "set hosts to c:2379,d:2379 and protocol to https");
    }
}
