package dev.quorate.feature.rescue.snapshot.follow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowerTest {

    @Test
    void takesAFailureForNewByItsCauseAndNotByItsRequest() {
        assertThat(Follower.kind("the account is full. RequestId:5d1c-a0ff Time:2026-12-26T19:15:11Z"))
                .isEqualTo(Follower.kind("the account is full. RequestId:e7b2-9c3d Time:2026-12-26T19:15:14Z"))
                .isNotEqualTo(Follower.kind("the key is wrong. RequestId:5d1c-a0ff Time:2026-12-26T19:15:11Z"));
    }
}
