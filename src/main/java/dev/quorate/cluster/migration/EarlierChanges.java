package dev.quorate.cluster.migration;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterText;
import dev.quorate.model.spec.file.FileEdits;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.model.spec.file.SettingPath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the edits of a cluster file that an earlier release has applied. If that file had any edit, those releases wrote an upgrade or a
 * change of members only there. The texts that are matched here are those that they have stored.
 *
 * @param history the recorded commands, the latest last; empty for a release that recorded none
 * @param joined the names of the members that have joined
 */
public record EarlierChanges(List<Entry> history, List<String> joined) {

    private static final Pattern APPLYING_ALL =
            Pattern.compile("(cluster|sandbox) up|(cluster grow|recover (restore|force-new-cluster))\\b.*");
    private static final Pattern CHANGING_VERSION = Pattern.compile("cluster (?:up|down)grade v?([\\d.]+).*");
    private static final String CORRECTING = "cluster up --update-file";

    /** @param details the settings that have changed since the previous entry, whether the command has applied them or not */
    public record Entry(String command, boolean done, String details) {

        private Optional<String> valueOf(String setting) {
            Matcher found = Pattern.compile("(?:^|, )" + Pattern.quote(setting) + ": ['\"]?([^,'\"]+)")
                    .matcher(details);
            // Long details were cut off.
            return found.find() && !found.group(1).endsWith("...") ? Optional.of(found.group(1)) : Optional.empty();
        }

        private Optional<String> version() {
            Matcher change = CHANGING_VERSION.matcher(command);
            if (!change.matches()) {
                return Optional.empty();
            }
            return valueOf("etcd.version").or(() -> done ? Optional.of(change.group(1)) : Optional.empty());
        }

        private boolean replaces(String member) {
            return command.matches("(member replace|cluster migrate.*) " + Pattern.quote(member) + "([ =].*)?");
        }
    }

    /** The text of {@code applied}, with what was applied of {@code draft}. */
    String madeIn(ClusterDocument applied, ClusterDocument draft) {
        try {
            return withVersion(withMembers(applied, draft), applied.spec(), draft);
        } catch (OperatorException e) {
            Tolerated.failure("find the applied edits of " + draft.file(), e);
            return applied.text();
        }
    }

    private List<Entry> sinceAllWasApplied() {
        return history.reversed().stream()
                .takeWhile(entry ->
                        !entry.done() || !APPLYING_ALL.matcher(entry.command()).matches())
                .toList()
                .reversed();
    }

    /** An upgrade has applied the options too, which the new version may need. */
    private String withVersion(String text, ClusterSpec applied, ClusterDocument draft) {
        String drafted = draft.spec().etcd().version().toString();
        Optional<String> version = history.isEmpty()
                ? Optional.of(drafted)
                : sinceAllWasApplied().reversed().stream()
                        .flatMap(entry -> entry.version().stream())
                        .findFirst();
        if (version.isEmpty() || drafted.equals(applied.etcd().version().toString())) {
            return text;
        }
        // The path of the source contains the version too.
        var edits = new FileEdits(text, draft.text().replace(drafted, version.get()));
        return valid(edits.madeIn(text, path -> path.isIn("etcd")))
                .or(() -> valid(edits.madeIn(text, path -> path.isIn("etcd") || path.isTuning())))
                .orElse(text);
    }

    private String withMembers(ClusterDocument applied, ClusterDocument draft) {
        var text = new ClusterText(new FileEdits(applied.text(), draft.text())
                .madeIn(applied.text(), path -> isApplied(path, applied.spec(), draft.spec())));
        for (NodeSpec member : applied.spec().members()) {
            Optional<String> address = addressOf(member.name());
            Optional<String> drafted = draft.spec().member(member.name()).map(NodeSpec::address);
            if (address.isPresent()
                    && !address.equals(drafted)
                    && !address.get().equals(member.address())
                    && joined.contains(member.name())) {
                text = text.withAddress(member.name(), address.get());
            }
        }
        return valid(text.text()).orElse(applied.text());
    }

    private boolean isApplied(SettingPath path, ClusterSpec applied, ClusterSpec draft) {
        if (path.member().isEmpty()) {
            return false;
        }
        String name = path.member().get();
        Optional<String> drafted = draft.member(name).map(NodeSpec::address);
        if (drafted.isEmpty() || applied.member(name).isEmpty()) {
            return joined.contains(name) == drafted.isPresent();
        }
        return !path.isTuning() && (history.isEmpty() || addressOf(name).equals(drafted) || wasCorrected(path));
    }

    private boolean wasCorrected(SettingPath path) {
        return !path.equals(SettingPath.addressOf(path.member().orElseThrow()))
                && sinceAllWasApplied().stream()
                        .anyMatch(entry -> entry.command().equals(CORRECTING)
                                && entry.valueOf(path.toString()).isPresent());
    }

    /** The new address that the cluster file had when {@code member} was replaced last. */
    private Optional<String> addressOf(String member) {
        return sinceAllWasApplied().reversed().stream()
                .dropWhile(entry -> !entry.replaces(member))
                .flatMap(entry -> entry.valueOf(SettingPath.addressOf(member).toString()).stream())
                .findFirst();
    }

    private static Optional<String> valid(String text) {
        return new PortableFile(text).document().faults().isEmpty() ? Optional.of(text) : Optional.empty();
    }
}
