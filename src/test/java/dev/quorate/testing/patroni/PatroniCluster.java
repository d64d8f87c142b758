package dev.quorate.testing.patroni;

import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes pg1, pg2 and so on of the Patroni cluster {@value #SCOPE}. They run on this machine, and use any etcd that it can reach.
 *
 * {@snippet :
 * try (PatroniCluster patroni = PatroniCluster.in(directory).start(EtcdAccess.plain(hosts));
 *         RowWriter writer = RowWriter.start(patroni)) {
 *     patroni.reconfigure(EtcdAccess.plain(newHosts));
 *     assertThat(patroni.demotions()).isEmpty();
 *     assertThat(writer.lost()).isEmpty();
 * }
 * }
 */
public final class PatroniCluster implements AutoCloseable {

    public static final String SCOPE = "shop";

    static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Pattern DEMOTION = Pattern.compile("(?i)demot(ing|ed) self");

    private final Path directory;
    private final List<PatroniNode> nodes;

    private PatroniCluster(Path directory, List<PatroniNode> nodes) {
        this.directory = directory;
        this.nodes = nodes;
    }

    /** Two nodes below {@code /service/}, with a TTL of 30 seconds and without failsafe mode. */
    public static Builder in(Path directory) {
        return new Builder(directory.toAbsolutePath(), 2, "/service/", 30, false);
    }

    /** @param ttl in seconds, at least 20; Patroni discovers the members of etcd once in ten times this */
    public record Builder(Path directory, int nodes, String namespace, int ttl, boolean failsafe) {

        public Builder withNodes(int count) {
            return new Builder(directory, count, namespace, ttl, failsafe);
        }

        public Builder withNamespace(String prefix) {
            return new Builder(directory, nodes, prefix, ttl, failsafe);
        }

        public Builder withTtl(int seconds) {
            return new Builder(directory, nodes, namespace, seconds, failsafe);
        }

        public Builder withFailsafe(boolean enabled) {
            return new Builder(directory, nodes, namespace, ttl, enabled);
        }

        /** Returns when pg1 leads and the others follow it. */
        public PatroniCluster start(EtcdAccess etcd) {
            return start("", cluster -> cluster.bootstrap(etcd));
        }

        /** A standby cluster, whose pg1 follows {@code site}. Returns when all nodes stream. */
        public PatroniCluster startAsStandbyOf(PatroniNode site, EtcdAccess etcd) {
            String standby = "standby_cluster: {host: 127.0.0.1, port: %d}".formatted(site.port());
            return start(standby, cluster -> {
                for (PatroniNode node : cluster.nodes()) {
                    if (!node.name().equals(site.name())) {
                        site.sql("create role %s login replication".formatted(node.name()));
                    }
                    node.configure(etcd);
                    node.start();
                    cluster.await("the stream of " + node.name(), node::isStreaming);
                }
            });
        }

        private PatroniCluster start(String setting, Consumer<PatroniCluster> bootstrap) {
            String shared = """
                    scope: %s
                    namespace: %s
                    bootstrap:
                      initdb: [no-sync, locale: C, wal-segsize: '1']
                      dcs:
                        ttl: %d
                        loop_wait: 2
                        retry_timeout: %d
                        failsafe_mode: %b
                        postgresql: {use_pg_rewind: true, parameters: {wal_keep_size: 64MB, wal_level: logical}}
                        %s
                    """.formatted(SCOPE, namespace, ttl, (ttl - 2) / 2, failsafe, setting);
            var cluster = new PatroniCluster(
                    directory,
                    IntStream.rangeClosed(1, nodes)
                            .mapToObj(
                                    number -> new PatroniNode("pg" + number, directory.resolve("pg" + number), shared))
                            .toList());
            try {
                bootstrap.accept(cluster);
                return cluster;
            } catch (RuntimeException | AssertionError e) {
                cluster.close();
                throw e;
            }
        }
    }

    private void bootstrap(EtcdAccess etcd) {
        nodes.forEach(node -> node.configure(etcd));
        PatroniNode first = nodes.getFirst();
        first.start();
        await("pg1 as the leader", () -> first.log().contains("initialized a new cluster"));
        for (PatroniNode node : nodes.subList(1, nodes.size())) {
            first.sql("create role %s login replication".formatted(node.name()));
            node.start();
        }
        awaitLeader(first);
    }

    public List<PatroniNode> nodes() {
        return nodes;
    }

    public PatroniNode node(String name) {
        return nodes.stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The nodes whose PostgreSQL accepts writes. */
    public List<PatroniNode> primaries() {
        return nodes.stream().filter(PatroniNode::isPrimary).toList();
    }

    /** Runs {@code patronictl} with the configuration of pg1, and returns its output. */
    public String patronictl(String... words) {
        List<String> arguments =
                new ArrayList<>(List.of("-c", nodes.getFirst().configuration().toString()));
        arguments.addAll(List.of(words));
        return Shell.run(directory, PatroniPrograms.command("patronictl", arguments));
    }

    /** Runs {@code statement} on the first node that accepts writes, as an application would. */
    public String write(String statement) {
        String hosts = nodes.stream().map(_ -> "127.0.0.1").collect(Collectors.joining(","));
        String ports = nodes.stream().map(node -> "" + node.port()).collect(Collectors.joining(","));
        return PatroniNode.psql(
                directory, "host=%s port=%s target_session_attrs=read-write".formatted(hosts, ports), statement);
    }

    /** Waits until {@code leader} is the primary, and the others stream from it and have told Patroni so. */
    public void awaitLeader(PatroniNode leader) {
        await(
                leader.name() + " as the leader of all nodes",
                () -> nodes.stream().allMatch(node -> node.equals(leader) ? node.isPrimary() : node.isStreaming())
                        && patronictl("list").split("streaming", -1).length == nodes.size());
    }

    /** A planned change of the primary. It counts as a demotion. */
    public void switchOverTo(PatroniNode candidate) {
        patronictl("switchover", SCOPE, "--candidate", candidate.name(), "--force");
        awaitLeader(candidate);
    }

    /** Makes {@code replica} fall behind: it keeps running, but cannot connect to the primary any more. */
    public void cutReplication(PatroniNode replica) {
        write("alter role %s nologin".formatted(replica.name()));
        write("select pg_terminate_backend(pid, 60000) from pg_stat_replication where usename = '%s'"
                .formatted(replica.name()));
    }

    public void repairReplication(PatroniNode replica) {
        write("alter role %s login".formatted(replica.name()));
    }

    /** Gives every node other settings for etcd without a demotion: pauses the cluster, restarts each Patroni, and resumes. */
    public void reconfigure(EtcdAccess etcd) {
        patronictl("pause", SCOPE, "--wait");
        for (PatroniNode node : nodes) {
            node.configure(etcd);
            node.restart();
        }
        patronictl("resume", SCOPE, "--wait");
    }

    /** The log lines in which a primary has given up its role, each after the name of its node. */
    public List<String> demotions() {
        return nodes.stream()
                .flatMap(node ->
                        node.log().lines().filter(DEMOTION.asPredicate()).map(line -> node.name() + ": " + line))
                .toList();
    }

    /** Waits for something that Patroni does. A failure shows the end of each node's log. */
    public void await(String what, Callable<Boolean> condition) {
        try {
            Waits.await(what)
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .until(condition);
        } catch (RuntimeException e) {
            throw new AssertionError("waited for " + what + "\n" + logs(), e);
        }
    }

    /** The last lines of each node's log. */
    public String logs() {
        return nodes.stream()
                .map(node -> {
                    List<String> lines = node.log().lines().toList();
                    return "== %s%n%s%n"
                            .formatted(
                                    node.name(),
                                    String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size())));
                })
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        nodes.forEach(PatroniNode::crash);
    }
}
