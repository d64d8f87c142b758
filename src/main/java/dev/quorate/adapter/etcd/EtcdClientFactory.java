package dev.quorate.adapter.etcd;

/** Makes clients. */
@FunctionalInterface
public interface EtcdClientFactory {

    EtcdClient connect(EtcdSettings settings);

    /** A client that stays with the cluster that answers first, and avoids {@code retired} members, if this factory can make one. */
    default EtcdClient connect(EtcdSettings settings, RetiredMembers retired) {
        return connect(settings);
    }
}
