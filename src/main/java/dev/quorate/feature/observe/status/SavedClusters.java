package dev.quorate.feature.observe.status;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.x509.Validity;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.feature.SharedServices;
import dev.quorate.session.CommandScope;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.SettingName;
import dev.quorate.session.SettingValues;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Asks all saved clusters for their status at the same time, so that those that do not respond cost one timeout together. */
record SavedClusters(SharedServices shared, BiFunction<String, Long, KnownBackups> backups) {

    List<ClusterRow> probe(Consumer<String> notes) throws InterruptedException {
        List<String> names = shared.contexts().names();
        if (names.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR, "no cluster is saved", "connect to a cluster, then run: context save NAME");
        }
        Sessions sessions = shared.sessions();
        Session line = sessions.current();
        if (!connectionFlags(line).equals(connectionFlags(sessions.standing()))) {
            notes.accept("warning: --all ignores the connection flags; each cluster is asked with its saved settings");
        }
        // The session of a script is not visible on other threads.
        Map<String, Session> earlier = new HashMap<>();
        names.forEach(name -> sessions.lastOn(name).ifPresent(last -> earlier.put(name, last)));
        sessions.standing().cluster().ifPresent(name -> earlier.put(name, sessions.standing()));
        return new ProbeGate().all(names, name -> {
            try {
                Session saved = shared.resolver().using(line, shared.contexts().get(name));
                Session session = Optional.ofNullable(earlier.get(name))
                        .map(last -> shared.resolver().withLoginOf(last, saved))
                        .orElse(saved);
                try (var _ = CommandScope.openWithoutQuestions(session, note -> notes.accept(name + ": " + note))) {
                    return sessions.under(session, () -> probe(name, session));
                }
            } catch (OperatorException e) {
                return ClusterRow.unknown(name, e.failure().what(), Optional.empty(), Optional.empty());
            }
        });
    }

    private static SettingValues connectionFlags(Session session) {
        return session.layers().line().only(SettingName.Part.CONNECTION);
    }

    private ClusterRow probe(String name, Session session) throws InterruptedException {
        Instant asked = shared.clock().instant();
        var status = new ClusterStatus(shared, shared.connections()::client, backups);
        Optional<Long> ownDays = status.clientCertificateEnd().map(end -> Validity.daysLeft(asked, end));
        String problem;
        try (EtcdClient client = shared.connections().openUnasked(session)) {
            var asking = new ClusterStatus(shared, () -> client, backups);
            switch (asking.probe()) {
                case MembersReport found -> {
                    return ClusterRow.of(name, found, asking.warnings(found, asked), ownDays);
                }
                case UnreachableReport nothing -> problem = nothing.failure();
            }
        } catch (OperatorException e) {
            problem = e.failure().what();
        }
        long recordedId = RecordCopies.in(
                        new ClusterDirectory(shared.stateDirectory().cluster(name)))
                .map(ClusterRecord::clusterId)
                .orElse(0L);
        return ClusterRow.unknown(
                name, problem, ownDays, status.backups(recordedId).age());
    }
}
