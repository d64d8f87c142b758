package dev.quorate.base.failure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExcerptTest {

    @Test
    void cutsOnlyWhatIsTooLong() {
        assertThat(Excerpt.of("abcde", 5)).isEqualTo("abcde");
        assertThat(Excerpt.of("abcdef", 5)).isEqualTo("abcde...");
        assertThat(Excerpt.within("abcde", 5)).isEqualTo("abcde");
        assertThat(Excerpt.within("abcdef", 5)).isEqualTo("ab...");
    }

    @Test
    void leavesNoHalfOfACharacter() {
        assertThat(Excerpt.of("ab😀cd", 3)).isEqualTo("ab...");
        assertThat(Excerpt.of("ab😀cd", 4)).isEqualTo("ab😀...");
        assertThat(Excerpt.within("ab😀cdef", 6)).isEqualTo("ab...");
    }
}
