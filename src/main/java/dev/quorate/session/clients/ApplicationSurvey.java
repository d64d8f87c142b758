package dev.quorate.session.clients;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.application.Application;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The applications that were recognized in a running cluster. An empty list does not mean that nothing uses the cluster.
 *
 * @param failure why the keys could not be read
 * @param complete whether every key was examined, and not a sample
 */
public record ApplicationSurvey(List<SeenApplication> applications, Optional<String> failure, boolean complete) {

    public ApplicationSurvey {
        applications = List.copyOf(applications);
    }

    /** Never fails: what cannot be read is reported in {@link #failure}. */
    public static ApplicationSurvey of(EtcdClient client) {
        KeySearch search = new KeySearch(client);
        try {
            search.run();
            return new ApplicationSurvey(search.applications(), Optional.empty(), search.isComplete());
        } catch (OperatorException e) {
            return unknown(e.failure().what());
        }
    }

    /** With the Patroni clusters that use the v2 API, which can be enabled on only some members. Never fails. */
    public ApplicationSurvey withV2(EtcdClient client, List<Endpoint> members) {
        List<String> failures = new ArrayList<>();
        for (Endpoint member : members) {
            try {
                List<SeenApplication> found = V2Search.at(client, member);
                if (!found.isEmpty()) {
                    return new ApplicationSurvey(
                            Stream.concat(applications.stream(), found.stream()).toList(), failure, complete);
                }
            } catch (OperatorException e) {
                failures.add("keys of the v2 API: " + e.failure().what());
            }
        }
        return failures.size() < members.size()
                ? this
                : new ApplicationSurvey(
                        applications, failure.or(() -> failures.stream().findFirst()), complete);
    }

    public static ApplicationSurvey unknown(String why) {
        return new ApplicationSurvey(List.of(), Optional.of(why), false);
    }

    /** The longest time that a running application needs to learn of a new member. */
    public Duration discovery() {
        return applications.stream()
                .map(SeenApplication::discovery)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The kinds of application, each once. */
    public List<Application> kinds() {
        return applications.stream()
                .map(SeenApplication::application)
                .distinct()
                .toList();
    }

    /** What it could not see, as a statement. */
    public Optional<String> gap() {
        return failure.map(why -> "the keys could not be read, so an application may be missing: " + why)
                .or(
                        () -> complete
                                ? Optional.empty()
                                : Optional.of(
                                        "only a sample of the keys was examined, so an application with an unusual prefix may be missing"));
    }

    public List<SeenApplication> patroni() {
        return applications.stream()
                .filter(seen -> seen.application() == Application.PATRONI)
                .toList();
    }
}
