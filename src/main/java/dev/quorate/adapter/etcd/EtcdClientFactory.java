package dev.quorate.adapter.etcd;

/** Makes clients. */
@FunctionalInterface
public interface EtcdClientFactory {

    EtcdClient connect(EtcdSettings settings);

    /** A factory whose clients use {@code tunnels}, if this one can make such clients. */
    default EtcdClientFactory through(Tunnels tunnels) {
        return this;
    }

    /** A factory whose clients read metrics from {@code ports} if they must, if this one can make such clients. */
    default EtcdClientFactory withPagePorts(PagePorts ports) {
        return this;
    }

    /** A factory whose clients share one connection to each member with the rest of the running change or repair, if this one can make such clients. */
    default EtcdClientFactory sharing() {
        return this;
    }

    /** A client that stays with the cluster that answers first, and avoids {@code retired} members, if this factory can make one. */
    default EtcdClient connect(EtcdSettings settings, RetiredMembers retired) {
        return connect(settings);
    }
}
