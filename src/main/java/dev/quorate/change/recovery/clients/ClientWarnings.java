package dev.quorate.change.recovery.clients;

import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.model.application.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What clients will notice of a recovery and what they must do, for its plan.
 *
 * @param data empty if its keys were not read
 * @param users as in the data; empty if they were not read
 * @param pauses whether the recovery pauses Patroni
 */
public record ClientWarnings(
        Optional<ApplicationData> data, Optional<StoredCluster> users, PresentState present, boolean pauses) {

    /** etcd waits for the Raft index in a simple token before it judges the token, and a new cluster begins at index 1. */
    public static final String RESTART_LOGINS =
            "restart all clients that log in with a password, because requests with a token from before the recovery can hang";

    private static final String UNREAD =
            "The keys could not be read yet, so it is unknown which applications are affected.";

    /** The warnings about applications that were not found, but may be among keys that were not read. */
    public static List<String> precautions() {
        return List.of(KubernetesWarnings.ifFound(false), ifPatroni(true), ifPatroni(false));
    }

    private static String ifPatroni(boolean pauses) {
        return PatroniAdvice.ifFound(pauses)
                + " Its settings go back in time too, so first copy its file patroni.dynamic.json."
                + " Afterwards, its key initialize must have the system identifier that pg_controldata shows.";
    }

    /**
     * For a recovery that makes a new cluster.
     *
     * @param apiServers those of Kubernetes that the recovery restarts
     */
    public List<String> forNewCluster(ApiServers apiServers) {
        List<String> lines = forSameCluster(apiServers);
        if (users.filter(StoredCluster::authentication).isPresent()) {
            lines.add("Afterwards, " + RESTART_LOGINS + ".");
        }
        return lines;
    }

    /** For data that is restored into a directory, and started by the operator. */
    public static List<String> forLocalRestore(ApplicationData data) {
        List<String> lines = new ArrayList<>(KubernetesWarnings.encryption(data.kubernetes(), Optional.empty()));
        lines.addAll(data.leased().aboutLocks(Optional.empty()));
        lines.addAll(data.aboutPatroniBefore(false));
        lines.addAll(PatroniSettingsWarnings.of(data.patroni(), PresentState.UNKNOWN));
        lines.addAll(new SystemIdAdvice(data.patroni(), PresentState.UNKNOWN::systemId).corrections(""));
        return lines;
    }

    /** What to do for each of {@code applications}, except those that have steps of their own. */
    public static List<String> advice(List<Application> applications, List<String> apiServers) {
        return toRestart(applications, apiServers)
                .map(application -> "%s uses this data: %s.%s"
                        .formatted(application.title(), application.afterRecovery(), application.caveat()))
                .toList();
    }

    private static Stream<Application> toRestart(List<Application> applications, List<String> apiServers) {
        return applications.stream()
                .filter(application -> application != Application.PATRONI)
                .filter(application -> application != Application.KUBERNETES || apiServers.isEmpty());
    }

    /** For a recovery after which the cluster keeps its ID and its Raft log. */
    public List<String> forSameCluster(ApiServers apiServers) {
        List<String> lines = new ArrayList<>(KubernetesWarnings.before(data, present, apiServers));
        if (data.isPresent()) {
            lines.addAll(data.get().describe(present));
            lines.addAll(data.get().aboutPatroniBefore(pauses));
            lines.addAll(PatroniSettingsWarnings.of(data.get().patroni(), present));
            lines.addAll(new SystemIdAdvice(data.get().patroni(), present::systemId).before());
        } else {
            lines.add(pauses ? UNREAD : UNREAD + " Stop them first.");
            lines.add(ifPatroni(pauses));
        }
        users.ifPresent(restored -> lines.addAll(UserChanges.lines(restored, present.cluster())));
        toRestart(data.map(ApplicationData::applications).orElse(List.of()), apiServers.names())
                .forEach(application -> lines.add("Afterwards, for %s, %s.%s"
                        .formatted(application.title(), application.afterRecovery(), application.caveat())));
        return lines;
    }
}
