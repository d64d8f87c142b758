package dev.quorate.adapter.etcd;

/** Makes clients. */
@FunctionalInterface
public interface EtcdClientFactory {

    EtcdClient connect(EtcdSettings settings);
}
