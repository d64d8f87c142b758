package dev.quorate.feature.rescue.disasters;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.diagnosis.result.Cause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The typed fields of a command's JSON output. Of its sentences, only the commands in a hint are read. */
record Report(JsonNode json) {

    /**
     * One entry of the advice.
     *
     * @param keptRevision no write up to this revision is lost; empty if no write is lost at all
     * @param goneHosts the members whose hosts must be gone for good
     * @param members those that it is about
     */
    record Step(
            Action action,
            String command,
            boolean further,
            OptionalLong keptRevision,
            List<String> goneHosts,
            List<String> members,
            boolean hasSideEffects,
            String effect) {

        /** Whether it needs a snapshot that Quorate does not know. */
        boolean needsOtherSnapshot() {
            return action == Action.LIST_SNAPSHOTS
                    || List.of(command.split(" ")).contains("FILE");
        }
    }

    /** The last JSON document in {@code output}; an empty report if there is none. */
    static Report of(String output) throws IOException {
        var mapper = new ObjectMapper();
        int start = output.lastIndexOf("\n{") + 1;
        return new Report(output.startsWith("{", start) ? mapper.readTree(output.substring(start)) : mapper.nullNode());
    }

    String condition() {
        return json.at("/diagnosis/condition").asText();
    }

    /** Whether it was made from a copy that must be updated first. */
    boolean asksForUpdate() {
        return advice().stream().anyMatch(step -> step.command().matches("cluster adopt .*--update.*"));
    }

    boolean healthy() {
        return condition().equals("healthy");
    }

    /** Whether it calls the cluster or all voting members healthy, and reports no blocker. */
    boolean claimsHealth() {
        JsonNode quorum = json.path("quorum");
        boolean allVoters = quorum.has("voters") && quorum.path("healthy").equals(quorum.path("voters"));
        return (healthy() || allVoters)
                && !json.at("/diagnosis/severity").asText().equals("blocker");
    }

    List<Step> advice() {
        return each(json.path("advice")).map(Report::step).toList();
    }

    /** A step that was taken. */
    record Run(Step step, boolean succeeded) {}

    /** Those of {@code recover --repair}. */
    List<Run> runs() {
        return each(json.at("/repair/commands"))
                .map(run -> new Run(
                        step(run.path("step")), run.path("result").asText().equals("done")))
                .toList();
    }

    /** These clusters are known, so an adoption before a step is an update of the copy. */
    private static Step step(JsonNode advice) {
        List<String> gone = new ArrayList<>();
        for (JsonNode precondition : advice.path("preconditions")) {
            if (constant(Precondition.Kind.class, precondition.path("kind")) == Precondition.Kind.HOSTS_GONE) {
                precondition.path("members").forEach(member -> gone.add(member.asText()));
            }
        }
        JsonNode loss = advice.path("loss");
        JsonNode action = advice.path("action");
        return new Step(
                action.asText().equals("adopt") ? Action.UPDATE_COPY : constant(Action.class, action),
                advice.path("command").asText(),
                advice.path("further").asBoolean(),
                loss.path("writes").asBoolean()
                        ? OptionalLong.of(loss.path("after_revision").asLong())
                        : OptionalLong.empty(),
                gone,
                each(advice.path("members")).map(JsonNode::asText).toList(),
                advice.has("side_effects"),
                advice.path("effect").asText());
    }

    /** The ways to end an operation. */
    record Unfinished(String toContinue, String toAbandon, String editFirst) {}

    List<Unfinished> unfinished() {
        return each(json.path("unfinished"))
                .map(each -> new Unfinished(
                        each.path("continue").asText(),
                        each.path("abandon").asText(),
                        each.path("edit_before_abandon").asText()))
                .toList();
    }

    /** The causes that are stated as facts. */
    List<Cause> facts() {
        return each(json.path("causes"))
                .filter(cause -> cause.path("certainty").asText().equals("fact"))
                .map(cause -> new Cause(
                        constant(Cause.Kind.class, cause.path("kind")),
                        cause.path("member").asText(),
                        true,
                        cause.path("text").asText()))
                .toList();
    }

    /** Whether {@code field} of {@code member} has one of {@code values}. */
    boolean shows(String member, String field, String... values) {
        return each(json.path("members"))
                .filter(each -> each.path("name").asText().equals(member))
                .anyMatch(each -> List.of(values).contains(each.path(field).asText()));
    }

    boolean didNotCheck(String subject, String member) {
        return each(json.at("/diagnosis/not_checked"))
                .anyMatch(each -> each.path("subject").asText().equals(subject)
                        && each.path("member").asText().equals(member));
    }

    private static Stream<JsonNode> each(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, JsonNode id) {
        return Enum.valueOf(type, id.asText().toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
