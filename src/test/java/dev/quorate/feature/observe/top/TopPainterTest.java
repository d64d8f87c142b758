package dev.quorate.feature.observe.top;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.kernel.output.KeyPress;
import dev.quorate.kernel.output.StyledLine;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TopPainterTest {

    private final TopControls controls = new TopControls(Duration.ofSeconds(1));

    private final List<String> work = new ArrayList<>();

    private String page(ClusterReading reading, int width, boolean unicode) {
        return new TopPainter(ZoneOffset.UTC, width, unicode)
                .page(reading, controls, work).stream()
                        .map(line -> line.text().stripTrailing())
                        .collect(Collectors.joining("\n"));
    }

    private void press(String... keys) {
        for (String key : keys) {
            controls.press(new KeyPress(key), List.of(TopColumn.values()));
        }
    }

    @Test
    void showsAClusterOnEightyColumns() {
        assertThat(page(Readings.oneSilent(), 80, true)).isEqualTo("""
                prod  quorum 2/3 (can lose 0)  leader etcd1  term 9  leader changes 2 in 3m
                ALARM NOSPACE etcd2  revision 123456 (312/s)  every 1s  03:00:07

                NAME  ROLE        VERSION LATENCY       LAG DB         FSYNC COMMIT REQ/S CERT
                etcd1 leader      3.6.16    ▅▁ 2.0 ms     0 ▒···  20%      -      -     - 20d!
                etcd2 follower    3.6.16    ▅▁ 2.0 ms 1500! █▒▒▒ 98%!!     -      -     - 20d!
                etcd3 unreachable -         ▅x      -     - -              -      -     - 20d!

                etcd3: no answer within 1.5 s
                q quit  s sort  r reverse  ↑↓ Enter one member  p pause  + - interval  h help""");
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80, 120, 200})
    void fitsTheScreenInAscii(int width) {
        assertThat(page(Readings.oneSilent(), width, false))
                .isASCII()
                .contains("quorum 2/3")
                .satisfies(page -> assertThat(page.lines())
                        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(width)));
    }

    @Test
    void everyPageHasRoomOnTwentyFourRows() {
        press("enter");
        assertThat(page(Readings.oneSilent(), 80, true).lines()).hasSizeLessThanOrEqualTo(24);

        press("h");
        assertThat(page(Readings.oneSilent(), 80, false).lines())
                .hasSizeLessThanOrEqualTo(24)
                .allSatisfy(line -> assertThat(line).isASCII().hasSizeLessThanOrEqualTo(80));
    }

    @Test
    void saysInWordsThatThereIsNoQuorum() {
        assertThat(page(Readings.withoutQuorum(), 80, true))
                .startsWith("prod  NO QUORUM 0/3  NO LEADER")
                .contains("etcd1 no leader");
    }

    @Test
    void sortsByAColumnWithTheLargestValueFirst() {
        press("s", "s", "s", "s", "s");

        assertThat(controls.sorted()).isEqualTo(TopColumn.LAG);
        assertThat(controls.inOrder(Readings.oneSilent().members()))
                .extracting(member -> member.state().name())
                .containsExactly("etcd2", "etcd1", "etcd3");

        press("r");
        assertThat(controls.inOrder(Readings.oneSilent().members())
                        .getLast()
                        .state()
                        .name())
                .isEqualTo("etcd2");
    }

    @Test
    void showsWhyOneMemberDoesNotAnswer() {
        press("down", "down", "down", "down", "enter");

        assertThat(page(Readings.oneSilent(), 100, true)).contains("no answer within 1.5 s", "https://10.0.0.3:2379");

        press("escape");
        assertThat(controls.left()).isFalse();
        press("escape");
        assertThat(controls.left()).isTrue();
    }

    @Test
    void showsTheSameMemberWhenTheOrderChanges() {
        press("down", "enter");
        assertThat(page(Readings.oneSilent(), 100, true)).contains("https://10.0.0.2:2379");

        press("s", "s", "s", "s", "s");

        assertThat(controls.sorted()).isEqualTo(TopColumn.LAG);
        assertThat(page(Readings.oneSilent(), 100, true)).contains("https://10.0.0.2:2379");
    }

    @Test
    void changesTheIntervalInSteps() {
        press("+", "+", "-", "-", "-", "-", "-");

        assertThat(controls.interval()).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void controlCharactersInNamesAreVisible() {
        assertThat(StyledLine.of("a\u001b[2Jb\n").text()).isEqualTo("a\\x1b[2Jb\\x0a");
    }

    @Test
    void showsJobsAndLeavesRoomForTheMembers() {
        IntStream.rangeClosed(1, 30).forEach(number -> work.add("job " + number + " long".repeat(100)));

        assertThat(page(Readings.oneSilent(), 80, true))
                .contains("job 1 long", "and 26 more", "etcd3 unreachable")
                .hasLineCount(19);
    }
}
