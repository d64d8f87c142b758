package dev.quorate.etcdctl;

import dev.quorate.testing.etcd.EtcdCluster;
import java.util.Arrays;

/** The clusters that sections of the differential run on; how a section's name begins says which. */
enum DifferentialCluster {
    THREE("three members"),
    /** Nothing fits into it, so that the first write raises an alarm. */
    FULL("a full database"),
    /** Its certificates are {@code ca}, {@code client-root} and others below {@code $DIR}. */
    TLS("mutual TLS"),
    ONE("");

    private static final String PEER_URL = "http://127.0.0.1:2380";

    /** Makes the largest of ids of that URL, so that every member that is added stands before it in lists. */
    private static final String TOKEN = "token146616";

    private final String begin;

    DifferentialCluster(String begin) {
        this.begin = begin;
    }

    static DifferentialCluster of(String section) {
        return Arrays.stream(values())
                .filter(cluster -> section.startsWith(cluster.begin))
                .findFirst()
                .orElseThrow();
    }

    boolean several() {
        return this == THREE;
    }

    /** One member has the same id on every side, three have their ids in the same order. */
    EtcdCluster start(String version) {
        EtcdCluster started = started(EtcdCluster.of(version).with("--bcrypt-cost=4"));
        started.awaitVersions();
        return started;
    }

    private EtcdCluster started(EtcdCluster.Builder cluster) {
        return switch (this) {
            case THREE -> cluster.members(3).idsInOrder().start();
            case FULL -> sameIds(cluster).with("--quota-backend-bytes=1").start();
            case TLS -> withCertificates(sameIds(cluster).mutualTls().start());
            case ONE -> sameIds(cluster).start();
        };
    }

    private static EtcdCluster.Builder sameIds(EtcdCluster.Builder cluster) {
        return cluster.with("--initial-advertise-peer-urls", PEER_URL, "--initial-cluster", "etcd1=" + PEER_URL)
                .with("--initial-cluster-token", TOKEN);
    }

    private static EtcdCluster withCertificates(EtcdCluster cluster) {
        cluster.certificates().client();
        cluster.certificates().foreignClient();
        return cluster;
    }
}
