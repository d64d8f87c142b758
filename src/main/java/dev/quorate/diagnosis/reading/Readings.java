package dev.quorate.diagnosis.reading;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.cluster.clients.ClientCertificate;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.session.clients.ApplicationSurvey;
import dev.quorate.session.health.LeaseCount;
import dev.quorate.session.health.V2Keys;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the routine checks need besides the rest of the evidence.
 *
 * @param members in the order of the member list; none if no member has reported it
 * @param clientCertificates those that were issued on this machine
 */
public record Readings(
        List<MemberReadings> members,
        Store store,
        Backups backups,
        Hosts hosts,
        List<ClientCertificate> clientCertificates) {

    public static final Readings NONE = of(List.of(), Backups.NONE);

    /** What {@code status} reads. */
    public static Readings of(List<MemberReadings> members, Backups backups) {
        return new Readings(members, Store.NONE, backups, Hosts.NONE, List.of());
    }

    /** The maximum size of the database at each endpoint, as far as it is known. */
    public Map<Endpoint, Long> quotas() {
        Map<Endpoint, Long> quotas = new LinkedHashMap<>();
        members.forEach(member -> member.quota()
                .ifPresent(quota -> quotas.put(member.state().endpoint().orElseThrow(), quota)));
        return quotas;
    }

    /**
     * What the cluster stores.
     *
     * @param authentication whether it is enabled; empty before etcd 3.5, without a quorum, or without permission to ask
     * @param leases empty if they could not be counted
     */
    public record Store(
            Optional<Boolean> authentication,
            Optional<LeaseCount> leases,
            V2Keys v2Keys,
            ApplicationSurvey applications) {

        public static final Store NONE = new Store(
                Optional.empty(),
                Optional.empty(),
                V2Keys.NONE,
                new ApplicationSurvey(List.of(), Optional.empty(), true));
    }

    /** @param lastSnapshot when the newest snapshot on this machine was saved */
    public record Backups(Optional<Instant> lastSnapshot, List<BackupProgress> continuous) {

        public static final Backups NONE = new Backups(Optional.empty(), List.of());
    }

    /**
     * What the hosts have reported.
     *
     * @param refusals whom each member has refused, according to its log
     * @param differences how each host compares with the cluster file, by the name of its member
     */
    public record Hosts(
            List<HostReply<HostFiles>> files,
            List<HostReply<List<RefusedClient>>> refusals,
            Map<String, List<HostFact>> differences) {

        public static final Hosts NONE = new Hosts(List.of(), List.of(), Map.of());

        /** The hosts that answered, by the names of their members. */
        public Map<String, HostFiles> answers() {
            Map<String, HostFiles> answers = new LinkedHashMap<>();
            files.forEach(reply -> reply.value().ifPresent(host -> answers.put(reply.member(), host)));
            return answers;
        }
    }

    /**
     * @param certificates the first certificate of each certificate file
     * @param withoutVolume the directories with data that its container keeps on no volume
     */
    public record HostFiles(
            List<KnownCertificate> certificates,
            Optional<ScheduleStatus> schedule,
            List<Path> withoutVolume,
            Optional<PeerTrust> peerTrust) {}
}
