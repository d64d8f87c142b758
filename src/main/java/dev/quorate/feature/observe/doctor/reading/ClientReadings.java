package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.session.clients.ApplicationSurvey;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the clients of a cluster.
 *
 * @param refusals for each member whose log was asked for
 */
public record ClientReadings(
        ApplicationSurvey applications,
        List<HostReply<List<RefusedClient>>> refusals,
        List<ClientCertificate> certificates) {

    public static final ClientReadings NONE =
            new ClientReadings(new ApplicationSurvey(List.of(), Optional.empty(), true), List.of(), List.of());
}
