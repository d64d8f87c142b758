package dev.quorate.feature.practice.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a text of the console says may be lost, as an operator would understand it. */
record StatedLoss(String text) {

    private static final Pattern AFTER_REVISION = Pattern.compile("revision (\\d+)");
    private static final Pattern OF_ONE_MEMBER = Pattern.compile("writes that only (\\w+) ha[sd] are lost");
    private static final Pattern NOTHING = Pattern.compile("nothing (is|was) lost|no (data|current key) (is|was)");

    /**
     * Fails unless the text says what is lost, and that includes all of {@code lost}.
     *
     * @param clusterId of the cluster before the disaster
     */
    void assertCovers(List<DrillWriter.Write> lost, long clusterId) {
        Matcher member = OF_ONE_MEMBER.matcher(text);
        Matcher revision = AFTER_REVISION.matcher(text);
        if (member.find()) {
            assertThat(lost)
                    .as(text)
                    .allMatch(write -> write.member().equals(member.group(1)) && write.clusterId() != clusterId);
        } else if (revision.find()) {
            assertThat(lost)
                    .as(text)
                    .allMatch(write ->
                            write.clusterId() == clusterId && write.revision() > Long.parseLong(revision.group(1)));
        } else {
            assertThat(text).as("a statement of the loss").containsPattern(NOTHING);
            assertThat(lost).as(text).isEmpty();
        }
    }
}
