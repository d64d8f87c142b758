package dev.quorate.testing.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.IndependentClient;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.options.GetOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The cluster {@code prod} in containers that somebody else has defined, with a client that writes through etcd1. */
public final class ContainerCluster implements AutoCloseable {

    public static final String IMAGE = "localhost/etcd:v3.6.16";

    private static final int QUOTA = 4 << 20;

    /** As in Patroni's demo: peer names of the network, and variables. Only etcd1 publishes its port. */
    @SuppressWarnings("InlineFormatString")
    private static final String SERVICE = """
              %1$s:
                image: %2$s
                restart: always
                command: etcd --name %1$s --data-dir /data --initial-advertise-peer-urls http://%1$s:2380
                environment:
                  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
                  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
                  ETCD_ADVERTISE_CLIENT_URLS: http://127.0.0.1:2379
                  ETCD_INITIAL_CLUSTER: %3$s
                  ETCD_INITIAL_CLUSTER_STATE: new
                  ETCD_QUOTA_BACKEND_BYTES: "%4$d"
                volumes: ["%1$s:/data"]
                ports: [%5$s]
            """;

    /** As in the Compose file that comes with Bitnami's image. */
    @SuppressWarnings("InlineFormatString")
    private static final String BITNAMI_SERVICE = """
              %1$s:
                image: %2$s
                restart: always
                environment:
                  ALLOW_NONE_AUTHENTICATION: "yes"
                  ETCD_NAME: %1$s
                  ETCD_INITIAL_ADVERTISE_PEER_URLS: http://%1$s:2380
                  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
                  ETCD_ADVERTISE_CLIENT_URLS: http://%1$s:2379
                  ETCD_INITIAL_CLUSTER: %3$s
                  ETCD_INITIAL_CLUSTER_STATE: new
                  ETCD_QUOTA_BACKEND_BYTES: "%4$d"
                volumes: ["%1$s:/bitnami/etcd"]
                ports: [%5$s]
            """;

    /** The container exists only while it runs, as with Quadlet. It has a configuration file and a user of its own. */
    private static final String UNIT = """
            [Unit]
            StartLimitIntervalSec=0
            [Service]
            Type=notify
            NotifyAccess=all
            Environment=PODMAN_SYSTEMD_UNIT=%%n
            ExecStart=/usr/bin/podman run -d --rm --replace --sdnotify=conmon --name etcd --network host --user 1001:1001 \\
                -v /srv/etcd:/var/lib/etcd -v /srv/app/etcd.yml:/etc/etcd.yml:ro %s etcd --config-file /etc/etcd.yml
            ExecStop=/usr/bin/podman stop --ignore etcd
            Restart=always
            RestartSec=3
            [Install]
            WantedBy=multi-user.target
            """.formatted(IMAGE);

    @SuppressWarnings("InlineFormatString")
    private static final String CONFIGURATION = """
            name: %1$s
            data-dir: /var/lib/etcd
            listen-peer-urls: http://%2$s:2380
            initial-advertise-peer-urls: http://%2$s:2380
            listen-client-urls: http://0.0.0.0:2379
            advertise-client-urls: http://%2$s:2379
            initial-cluster: %3$s
            quota-backend-bytes: %4$d
            """;

    /** Advice for members that are still starting, or that were silent during an election. */
    private static final String DIAGNOSE_AGAIN =
            "do: (\\(manually\\) wait|recover --(dial|command)-timeout|host logs).*";

    private static final String COMPOSE = "cd /srv/app && docker compose ";

    private final HostedCluster console;
    private final TestHosts hosts;
    private final boolean compose;
    private final List<String> members;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final String definition;
    private final Thread writer;

    /** @param engine docker for Compose on one host, or podman for a systemd unit on each host */
    public ContainerCluster(Path home, String engine, int size) throws IOException {
        this(home, engine, size, OptionalInt.empty());
    }

    /** Three members under Compose, with our imitation of the image of Bitnami's chart 10 or 12. */
    public static ContainerCluster ofBitnami(Path home, int chart) throws IOException {
        return new ContainerCluster(home, "docker", 3, OptionalInt.of(chart));
    }

    private ContainerCluster(Path home, String engine, int size, OptionalInt chart) throws IOException {
        compose = engine.equals("docker");
        hosts = TestHosts.containers(engine, compose ? 1 : size);
        members = IntStream.rangeClosed(1, size)
                .mapToObj(number -> "etcd" + number)
                .toList();
        console = new HostedCluster(home, hosts, hosts.names().size());
        console.allowSsh();
        if (chart.isPresent()) {
            hosts.loadImage("etcd1", "bitnami-" + chart.getAsInt());
            defineProject(BITNAMI_SERVICE, "localhost/bitnami/etcd:" + (chart.getAsInt() == 10 ? "3.5.16" : "3.6.16"));
        } else if (compose) {
            defineProject(SERVICE, IMAGE);
        } else {
            members.forEach(this::defineUnit);
        }
        up();
        definition = definition();
        writer = Thread.ofPlatform().daemon().start(this::write);
        awaitWrites();
    }

    private String peers(UnaryOperator<String> address) {
        return members.stream()
                .map(name -> "%s=http://%s:2380".formatted(name, address.apply(name)))
                .collect(Collectors.joining(","));
    }

    private void defineProject(String service, String image) {
        StringBuilder text = new StringBuilder("services:\n");
        members.forEach(name -> text.append(service.formatted(
                name, image, peers(UnaryOperator.identity()), QUOTA, name.equals("etcd1") ? "\"2379:2379\"" : "")));
        text.append("volumes:\n");
        members.forEach(name -> text.append("  %s: {}\n".formatted(name)));
        put("etcd1", "/srv/app/compose.yaml", text.toString());
    }

    private void defineUnit(String member) {
        put(
                member,
                "/srv/app/etcd.yml",
                CONFIGURATION.formatted(member, hosts.address(member), peers(hosts::address), QUOTA));
        put(member, "/etc/systemd/system/etcd.service", UNIT);
        shell(member, "install -d -o 1001 -g 1001 -m 700 /srv/etcd && systemctl enable etcd");
    }

    public void put(String host, String file, String text) {
        hosts.run(host, "sh", "-c", "mkdir -p \"${1%/*}\" && printf %s \"$2\" >\"$1\"", "sh", file, text);
    }

    public HostedCluster console() {
        return console;
    }

    /** Runs {@code script} on the host of {@code member}. */
    public String shell(String member, String script) {
        return hosts.run(compose ? "etcd1" : member, "sh", "-c", script);
    }

    public void adopt() {
        console.run("cluster adopt prod --hosts " + console.address(1));
    }

    /** The owner's files. */
    private String definition() {
        return hosts.names().stream()
                .map(host -> shell(
                        host,
                        "ls -A /srv/app /etc/systemd/system/etcd*; cat /srv/app/* /etc/systemd/system/etcd*; true"))
                .collect(Collectors.joining());
    }

    private void up() {
        hosts.names().forEach(host -> shell(host, compose ? COMPOSE + "up -d" : "systemctl start etcd"));
    }

    private void down() {
        hosts.names().forEach(host -> shell(host, compose ? COMPOSE + "down" : "systemctl stop etcd"));
    }

    /** The data directory of {@code member} on its host. */
    public String data(String member) {
        return compose ? "/var/lib/docker/volumes/app_%s/_data".formatted(member) : "/srv/etcd";
    }

    /** Kills the members, runs {@code damage} in the data directory of each, and starts them as their owner would. */
    public void damage(String damage, String... names) {
        for (String name : names) {
            shell(
                    name,
                    compose
                            ? "docker kill app-%s-1".formatted(name)
                            : "systemctl kill -s KILL etcd; systemctl stop etcd; podman rm -f -t 0 etcd; true");
        }
        Stream.of(names).forEach(name -> shell(name, "cd %s && %s".formatted(data(name), damage)));
        Stream.of(names)
                .forEach(name -> shell(name, compose ? COMPOSE + "up -d " + name : "systemctl start --no-block etcd"));
    }

    /** Under Compose, the containers and their volumes are removed and created again. */
    public void loseVolumes(String... names) {
        if (!compose) {
            damage("rm -r member", names);
            return;
        }
        String services = String.join(" ", names);
        shell(
                "etcd1",
                "%1$skill %2$s && %1$srm -f %2$s && for s in %2$s; do docker volume rm app_$s; done && %1$sup -d %2$s"
                        .formatted(COMPOSE, services));
    }

    private IndependentClient client() {
        return new IndependentClient(new EtcdSettings(
                List.of(new Endpoint("http://" + console.address(1) + ":2379")),
                EtcdSettings.Tls.NONE,
                Optional.empty(),
                EtcdSettings.Timeouts.DEFAULT,
                EtcdSettings.KeepAlive.DEFAULT));
    }

    private void write() {
        try {
            for (int number = 0; ; number++) {
                try (IndependentClient client = client()) {
                    for (; ; number++) {
                        String key = "/app/%06d".formatted(number);
                        client.put(key, "value");
                        acknowledged.add(key);
                        Thread.sleep(100);
                    }
                } catch (IOException _) {
                    Thread.sleep(500);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    public void awaitWrites() {
        int wanted = acknowledged.size() + 5;
        Waits.await("writes to succeed").until(() -> acknowledged.size() >= wanted);
    }

    /** The keys whose writes have been acknowledged so far. */
    public Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Overwrites one key until etcd refuses it. */
    public void exhaustQuota() throws InterruptedException {
        try (IndependentClient client = client()) {
            for (int round = 0; round < 500; round++) {
                client.put("filler", "f".repeat(100_000));
            }
        } catch (IOException e) {
            assertThat(e).hasStackTraceContaining("database space exceeded");
            return;
        }
        throw new AssertionError("the quota was not reached");
    }

    /** Does what {@code recover} recommends until it finds the cluster healthy, and returns the commands. */
    public List<String> followRecover() {
        List<String> commands = new ArrayList<>();
        Instant start = Instant.now();
        for (int round = 0; round < 6; round++) {
            String diagnosis = console.console().run("recover", "prod").output();
            System.out.println(diagnosis);
            if (diagnosis.contains("prod: healthy")) {
                System.out.println(commands + " took "
                        + Duration.between(start, Instant.now()).toSeconds() + " s");
                return commands;
            }
            diagnosis
                    .lines()
                    .filter(line -> line.startsWith("do: ") && !line.matches(DIAGNOSE_AGAIN))
                    .findFirst()
                    .ifPresent(line -> {
                        commands.add(line.substring("do: ".length()));
                        System.out.println(String.join(
                                "\n", console.run(commands.getLast() + " --yes").error()));
                    });
        }
        throw new AssertionError("the cluster is not healthy after " + commands);
    }

    /** Checks that the same cluster, with the keys {@code kept}, comes back when its owner recreates the containers. */
    public void assertRepaired(Set<String> kept) throws IOException, InterruptedException {
        awaitWrites();
        String before = console.run("member list --cluster prod -w simple").output();
        down();
        up();
        awaitWrites();
        Waits.await("all members")
                .untilAsserted(
                        () -> assertThat(console.run("recover prod").output()).contains("prod: healthy"));
        assertThat(console.run("member list --cluster prod -w simple").output())
                .isEqualTo(before)
                .hasLineCount(members.size());
        try (IndependentClient client = client()) {
            GetOption all = GetOption.builder().isPrefix(true).build();
            assertThat(client.call(etcd ->
                                    etcd.getKVClient().get(ByteSequence.from("/app/", StandardCharsets.UTF_8), all))
                            .getKvs())
                    .map(pair -> pair.getKey().toString(StandardCharsets.UTF_8))
                    .containsAll(kept);
        }
        assertThat(definition()).isEqualTo(definition);
        assertThat(shell("etcd1", (compose ? "docker" : "podman") + " ps -aq"))
                .hasLineCount(compose ? members.size() : 1);
    }

    @Override
    public void close() {
        writer.interrupt();
        hosts.powerOff(hosts.names().toArray(String[]::new));
    }
}
