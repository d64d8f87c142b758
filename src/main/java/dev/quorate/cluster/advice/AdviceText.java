package dev.quorate.cluster.advice;

import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.output.Quoting;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns advice into words. The texts of actions, losses and preconditions have these placeholders:
 *
 * <ul>
 *   <li>{@code {members}}: all members; {@code {member}}: the first one, as a word of a command
 *   <li>{@code {hosts}}: all members, as the value of {@code --hosts}
 *   <li>{@code {start}}, {@code {fence}}, {@code {doctor}}, {@code {space}}: the command that starts stopped members, and these commands, for the {@link AdviceTarget}
 *   <li>{@code {loss}}: what is lost
 *   <li>{@code {0}}, {@code {1}}, {@code {2}}: the arguments; empty if there are fewer
 * </ul>
 */
public record AdviceText(Advice advice) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** A time as all parts of a diagnosis show it. */
    public static String time(Instant time) {
        return TIME.format(time);
    }

    String command() {
        AdviceTarget target = advice.target();
        return advice.needsAdoption()
                ? target.spell(
                        AdvisedCommand.plain("cluster adopt" + target.adoption().orElseThrow())
                                .onHosts())
                : ownCommand();
    }

    /** The command of the action, even if the cluster must be adopted first. */
    public String ownCommand() {
        return filledCommand().map(advice.target()::spell).orElse("");
    }

    /** The command without the words that say which cluster is meant. */
    Optional<AdvisedCommand> filledCommand() {
        return advice.action().command().map(command -> command.filled(text -> fill(text, advice.members())));
    }

    String shell() {
        return fill(advice.action().shell(), advice.members());
    }

    String effect() {
        return advice.conditional() ? condition() + ": " + outcome() : outcome();
    }

    /** What the action does and loses. */
    public String outcome() {
        String effect = fill(advice.action().effect(), advice.members())
                + (advice.sideEffects().isEmpty()
                        ? ""
                        : "; it will also " + String.join(", then ", advice.sideEffects()));
        return advice.needsAdoption()
                ? "%s the cluster file that the next step requires; the next step is '%s': %s"
                        .formatted(advice.target().adoptionVerb(), ownCommand(), effect)
                : withOrigin(effect);
    }

    /** A cluster that was not adopted has no cluster file yet. */
    private String withOrigin(String effect) {
        return advice.target()
                .adoption()
                .map(words -> effect.replaceFirst(
                        "the cluster file",
                        Matcher.quoteReplacement("the cluster file that 'cluster adopt" + words + "' "
                                + advice.target().adoptionVerb())))
                .orElse(effect);
    }

    /** What must be confirmed, for advice that has preconditions. */
    public String condition() {
        return advice.preconditions().stream()
                .map(AdviceText::statement)
                .collect(Collectors.joining(" and ", "only if ", ""));
    }

    /** What {@code precondition} assumes. */
    public static String statement(Precondition precondition) {
        return inNumber(precondition.kind().text(), precondition.members())
                .replace("{members}", names(precondition.members()));
    }

    /** The question whose yes confirms a precondition of this {@code kind} about {@code members}. */
    public static String question(Precondition.Kind kind, List<String> members) {
        return inNumber(kind.question(), members).replace("{members}", names(members));
    }

    private static String inNumber(String template, List<String> members) {
        return members.size() == 1
                ? template.replace("hosts of {members} are", "host of {members} is")
                        .replace("Are the hosts", "Is the host")
                        .replace("hosts of {members}", "host of {members}")
                : template;
    }

    private static String names(List<String> members) {
        return members.stream().map(ProperName::of).collect(Collectors.joining(", "));
    }

    /** Values are not searched for placeholders, because they can come from outside. */
    private String fill(String template, List<String> members) {
        String text = inNumber(template, members);
        return PLACEHOLDER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), members)));
    }

    private String value(String placeholder, List<String> members) {
        AdviceTarget target = advice.target();
        return switch (placeholder) {
            case "members" -> names(members);
            case "member" -> Quoting.of(members.getFirst());
            case "hosts" -> Quoting.of(String.join(",", members));
            case "start" -> target.spell(AdvisedCommand.onCluster("cluster up").and(" --start-only"));
            case "fence" -> quoted(target.advise(Action.FENCE, members));
            case "doctor" -> target.spell(AdvisedCommand.inContext("doctor").onHosts());
            case "space" -> target.spell(AdvisedCommand.inContext("space"));
            case "loss" -> advice.loss().text(value("members", advice.members()));
            default -> argument(Integer.parseInt(placeholder));
        };
    }

    private static String quoted(Advice step) {
        return step.afterAdoption()
                .map(own -> "'%s' and '%s'".formatted(step.command(), own.command()))
                .orElse("'" + step.command() + "'");
    }

    private String argument(int index) {
        return index < advice.arguments().size() ? advice.arguments().get(index) : "";
    }
}
