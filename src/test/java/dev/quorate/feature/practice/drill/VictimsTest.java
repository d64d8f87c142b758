package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VictimsTest {

    private static final List<String> FIVE = List.of("a", "b", "c", "d", "e");

    @Test
    void theFollowerIsNeverTheLeader() {
        assertThat(FIVE)
                .allSatisfy(leader -> assertThat(Victims.FOLLOWER.among(FIVE, leader))
                        .hasSize(1)
                        .doesNotContain(leader));
    }

    @Test
    void theOnlySurvivorIsAFollower() {
        assertThat(FIVE)
                .allSatisfy(leader -> assertThat(Victims.ALL_BUT_ONE.among(FIVE, leader))
                        .hasSize(4)
                        .contains(leader));
    }
}
