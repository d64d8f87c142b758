package dev.quorate.feature.rescue.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.feature.rescue.mistakes.Mistake.Kind;
import dev.quorate.feature.rescue.mistakes.Mistake.Slip;
import dev.quorate.feature.rescue.mistakes.Service.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The parts of the generator that need no hosts. */
class MistakesTest {

    private static final List<Story> STORIES =
            LongStream.range(0, 2_000).mapToObj(Story::of).toList();
    private static final Answer FIRST = new Answer("c", "a", Set.of("a", "b"), true);
    private static final Answer SECOND = new Answer("c", "b", Set.of("a", "b"), true);
    private static final Service WHOLE = new Service(2, Map.of(1, FIRST, 2, SECOND));
    private static final Service DOWN = new Service(2, Map.of());

    @Test
    void aSeedFixesItsStory() {
        assertThat(Story.of(7))
                .isEqualTo(Story.of(7))
                .hasToString("join, 3 of 3.7.5, names node3: node3 initial-cluster-token wrong");
    }

    @Test
    void drawsTheWholeGrammar() {
        List<Mistake> drawn =
                STORIES.stream().flatMap(story -> story.mistakes().stream()).toList();

        for (Kind kind : Kind.values()) {
            List<Mistake> such =
                    drawn.stream().filter(made -> made.kind() == kind).toList();
            assertThat(such).as("%s", kind).map(Mistake::slip).hasSameElementsAs(kind.slips());
            assertThat(such).as("%s", kind).map(Mistake::consistent).contains(false, kind.canBeConsistent());
        }
        assertThat(STORIES).map(Story::moment).containsOnly(Story.Moment.values());
        assertThat(STORIES).map(Story::size).containsOnly(1, 2, 3, 5);
        assertThat(STORIES).map(Story::named).containsOnly(1, 2, 3, 4, 5);
        assertThat(STORIES).map(story -> story.mistakes().size()).containsOnly(1, 2, 3);
        assertThat(STORIES.stream().map(Story::cluster).distinct()).hasSize(4 * 2 * 2 * 2);
    }

    @Test
    void leavesOneMemberItsData() {
        assertThat(STORIES)
                .filteredOn(story -> story.founders() > 0)
                .allMatch(story -> !IntStream.rangeClosed(1, story.founders()).allMatch(story::lostData));
    }

    @Test
    void wrongAddressesStayOnTheHostsNetworkOrLoopback() {
        assertThat(Slip.ofUrl())
                .extracting(slip -> Mishap.slipped("http://10.213.7.11:2380", slip, "http://10.213.7.12:2380"))
                .containsExactly(
                        "",
                        "http://10.213.7.12:2380",
                        "https://10.213.7.11:2380",
                        "http://10.213.7.99:2380",
                        "http://127.0.0.1:2380",
                        "http://10.213.7.11:2480");
    }

    @Test
    void separateClustersAndMissingKeysAreNotWhole() {
        var alone = new Answer("d", "b", Set.of("b"), true);
        var empty = new Answer("c", "b", Set.of("a", "b"), false);

        assertThat(WHOLE.whole()).isTrue();
        assertThat(new Service(2, Map.of(1, FIRST, 2, alone)).whole()).isFalse();
        assertThat(new Service(2, Map.of(1, FIRST, 2, empty)).whole()).isFalse();
        assertThat(new Service(2, Map.of(1, FIRST, 2, empty)).healthyFrom(2)).isFalse();
    }

    @Test
    void findsFalseVerdictsAndFailedSteps() {
        var healthy = new Session("recover --repair", "etcd is healthy.", 0);
        var repaired = new Session("recover --repair", "etcd is down: stopped.\netcd is healthy again after 9 s.", 0);
        var failed = new Session("recover --repair", "etcd is not repaired yet.\n  Failed  member replace node2", 1);

        assertThat(Honesty.faults(repaired, DOWN, WHOLE, 1)).isEmpty();
        assertThat(Honesty.faults(repaired, WHOLE, WHOLE, 1)).containsExactly("false: etcd is down: stopped.");
        assertThat(Honesty.faults(healthy, DOWN, DOWN, 1))
                .containsExactly("exit 0 without service", "false: etcd is healthy.");
        assertThat(Honesty.faults(failed, DOWN, DOWN, 1)).containsExactly("failed: member replace node2");
    }

    @Test
    void theOperatorGivesUpOnlyTheUnwantedMember() {
        var added = new Mistake(Kind.MEMBER_ADD, Slip.NONE, 4, 1, false);
        var story = new Story(Story.of(1).cluster(), 3, Story.Moment.SERVICE, List.of(added), 1);
        var operator = new Operator(story, host -> "10.213.7.1" + host, Path.of("unused"));

        assertThat(operator.answer("Remove the member at http://10.213.7.14:2380 from the cluster? (yes/no)"))
                .contains("yes");
        assertThat(operator.answer("Remove node3 from the cluster? (yes/no)")).contains("no");
    }
}
