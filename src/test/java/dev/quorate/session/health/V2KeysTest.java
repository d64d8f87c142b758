package dev.quorate.session.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class V2KeysTest {

    @Test
    void listsThreeKeysAndIgnoresValuesThatLookLikeKeys() {
        V2Keys keys = V2Keys.parse("""
            {"action":"get","node":{"dir":true,"nodes":[{"key":"/a","value":"{\\"key\\":\\"/inner\\"}"},\
            {"key":"/b","dir":true},{"key":"/c","dir":true},{"key":"/d","dir":true}]}}""");

        assertThat(keys.topLevel()).containsExactly("/a", "/b", "/c", "/d");
        assertThat(keys.finding().orElseThrow()).contains("(/a, /b, /c and 1 more)");
    }
}
