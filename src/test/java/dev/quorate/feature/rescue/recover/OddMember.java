package dev.quorate.feature.rescue.recover;

import java.util.Optional;

/** A second member, on the host etcd2, that etcd accepts and that is unlike the first. */
enum OddMember {
    IMPOSSIBLE_PORT,
    NEVER_STARTED,
    OWN_CLUSTER,
    RESET_HOST,
    SAME_NAME,
    EMPTY_NAME,
    NAME_WITH_SPACE;

    /** Consecutive seeds get different ones, and a seed keeps its {@link UnitVariant}. */
    static OddMember of(long seed) {
        return values()[Math.floorMod(seed, values().length)];
    }

    /** Whether it has joined, and so belongs in the cluster file. */
    boolean joins() {
        return this != IMPOSSIBLE_PORT && this != NEVER_STARTED && this != OWN_CLUSTER;
    }

    /** Adds it to the cluster of etcd1, and returns its peer URL. It is a learner, so that the cluster serves whatever becomes of it. */
    String addTo(UnitHosts hosts) {
        String address = hosts.hosts().address("etcd2");
        String url = "http://" + address + (this == IMPOSSIBLE_PORT ? ":111111" : ":2380");
        hosts.etcdctl("etcd1", "member add odd --learner --peer-urls " + url);
        if (this == IMPOSSIBLE_PORT || this == NEVER_STARTED) {
            return url;
        }
        String peers =
                "etcd2=" + url + (joins() ? ",etcd1=http://" + hosts.hosts().address("etcd1") + ":2380" : "");
        var variant = new UnitVariant(
                UnitVariant.Account.ROOT,
                UnitVariant.Form.YAML,
                UnitVariant.Start.DIRECT,
                "/var/lib/etcd",
                Optional.empty());
        hosts.write("etcd2", variant, peers);
        hosts.shell(
                "etcd2",
                "echo 'initial-cluster-state: %s' >>/etc/etcd.yml; systemctl enable --now etcd"
                        .formatted(joins() ? "existing" : "new"));
        hosts.etcdctl("etcd2", "endpoint status");
        switch (this) {
            case RESET_HOST -> hosts.reset("etcd2");
            case SAME_NAME -> rename(hosts, "etcd1", url);
            case EMPTY_NAME -> rename(hosts, "", url);
            case NAME_WITH_SPACE -> rename(hosts, "my node", url);
            case IMPOSSIBLE_PORT, NEVER_STARTED, OWN_CLUSTER -> {}
        }
        return url;
    }

    private static void rename(UnitHosts hosts, String name, String url) {
        hosts.shell("etcd2", "sed -i \"s/^name:.*/name: '%s'/\" /etc/etcd.yml; systemctl restart etcd".formatted(name));
        hosts.etcdctl("etcd1", "member list | grep -F ', %s, %s'".formatted(name, url));
    }
}
