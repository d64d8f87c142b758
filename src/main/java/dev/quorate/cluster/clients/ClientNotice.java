package dev.quorate.cluster.clients;

import dev.quorate.base.time.GoDuration;
import dev.quorate.base.time.Sleeper;
import dev.quorate.model.application.Application;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.clients.SeenApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tells the operator what a change means for the clients that were recognized, and for all others. */
public record ClientNotice(ClientChange change, ApplicationSurvey survey) {

    private static final int MAX_PREFIXES = 3;

    /** Patroni reads the member list in its next cycle after the interval. */
    private static final Duration MARGIN = Duration.ofSeconds(15);

    private static final String SECOND_CLUSTER =
            " There are no namespaces, so this is probably a separate cluster for events or other resources."
                    + " Leave --etcd-servers unchanged. The API servers use one CA file and one certificate for all their"
                    + " etcd clusters, so these files must also work for the main cluster.";

    /** Empty if the change is harmless, as far as is known. */
    public List<String> lines() {
        if (change.effect().isEmpty()
                || (!change.concernsEveryClient() && survey.applications().isEmpty())) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(change.effect());
        survey.kinds().forEach(kind -> lines.add(about(kind)));
        if (survey.failure().isPresent() || change.endsOldAccess()) {
            survey.gap().ifPresent(gap -> lines.add("Not seen: " + gap + "."));
        }
        return lines;
    }

    private String about(Application kind) {
        List<SeenApplication> seen = survey.applications().stream()
                .filter(each -> each.application() == kind)
                .toList();
        String prefixes =
                seen.stream().limit(MAX_PREFIXES).map(SeenApplication::prefix).collect(Collectors.joining(", "));
        String found = "%s has keys in this cluster (%s%s)."
                .formatted(
                        kind.title(),
                        prefixes,
                        seen.size() > MAX_PREFIXES ? " and " + (seen.size() - MAX_PREFIXES) + " more" : "");
        String discovery =
                kind.has(Application.Trait.DISCOVERS_MEMBERS) && discovery().isPositive()
                        ? " While it runs, it also learns new members by itself, which takes up to %s."
                                .formatted(GoDuration.brief(survey.discovery()))
                        : "";
        String role = kind == Application.KUBERNETES_OVERRIDE ? SECOND_CLUSTER : "";
        return found
                + change.advice(kind)
                        .map(advice -> role + " " + advice + kind.caveat())
                        .orElse("")
                + discovery;
    }

    private Duration discovery() {
        return change.isDiscoverable() ? survey.discovery() : Duration.ZERO;
    }

    /** Takes the place of an operator who would update the clients now: warns, and gives them the time to discover the new members. */
    public void continueUnattended(Consumer<String> notes, Sleeper pause) throws InterruptedException {
        notes.accept("warning: Quorate cannot check that the clients have been updated, and continues without asking");
        if (discovery().isPositive()) {
            Duration wait = discovery().plus(MARGIN);
            notes.accept("waiting %s, so that the clients that discover members can learn the new addresses"
                    .formatted(GoDuration.brief(wait)));
            pause.sleep(wait);
        }
    }
}
