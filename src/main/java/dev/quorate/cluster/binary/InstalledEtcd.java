package dev.quorate.cluster.binary;

import dev.quorate.adapter.etcd.EtcdVersion;
import java.nio.file.Path;

/** An {@code etcd} program on a host, with its version. */
public record InstalledEtcd(Path etcd, EtcdVersion version) {}
