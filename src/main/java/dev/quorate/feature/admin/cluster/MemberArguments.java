package dev.quorate.feature.admin.cluster;

import java.util.List;
import java.util.Optional;

/** Arguments of the form {@code NAME=ADDRESS}, which the name of a cluster may follow. */
record MemberArguments(List<String> members, Optional<String> cluster) {
    static MemberArguments of(List<String> words) {
        if (words.isEmpty() || words.getLast().indexOf('=') >= 0) {
            return new MemberArguments(words, Optional.empty());
        }
        return new MemberArguments(words.subList(0, words.size() - 1), Optional.of(words.getLast()));
    }
}
