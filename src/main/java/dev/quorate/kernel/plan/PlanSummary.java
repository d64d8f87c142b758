package dev.quorate.kernel.plan;

import java.util.List;
import java.util.stream.Stream;

/**
 * What an operation says about its plan at a terminal, besides what the steps have found. It is no part of the plan's hash.
 *
 * @param goal an imperative: {@code rebuild prod from etcd1}; empty if the name of the command says it
 * @param listed the steps that its statements do not cover
 */
public record PlanSummary(String goal, Listed listed, List<Statement> statements) {

    /** For a plan whose steps say it all. */
    public static final PlanSummary STEPS = of("", Listed.ALL);

    /** Which of the steps that change something are listed. */
    public enum Listed {
        ALL,
        /** Those that install a member, or change one while it serves. */
        SETUP,
        NONE
    }

    /** The labels of the rows, in the order in which they are shown. */
    public enum Topic {
        CREATES,
        CHANGES,
        EFFECT,
        LOSES,
        KEEPS,
        CLIENTS,
        WARNING
    }

    /** The text of one row. */
    public record Statement(Topic topic, String text) {}

    public PlanSummary {
        statements = List.copyOf(statements);
    }

    public static PlanSummary of(String goal, Listed listed) {
        return new PlanSummary(goal, listed, List.of());
    }

    public PlanSummary with(Topic topic, String text) {
        return with(topic, List.of(text));
    }

    public PlanSummary with(Topic topic, List<String> texts) {
        return new PlanSummary(
                goal,
                listed,
                Stream.concat(statements.stream(), texts.stream().map(text -> new Statement(topic, text)))
                        .toList());
    }

    public List<String> about(Topic topic) {
        return statements.stream()
                .filter(statement -> statement.topic() == topic)
                .map(Statement::text)
                .distinct()
                .toList();
    }
}
