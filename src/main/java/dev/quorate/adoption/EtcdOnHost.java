package dev.quorate.adoption;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.Optional;

/** The etcd on one host, whichever cluster it belongs to. */
public record EtcdOnHost(String name, String unit, Path directory, Optional<StoredIdentity> data) {

    /** @throws OperatorException if the host has no etcd, or cannot be inspected */
    public static EtcdOnHost of(HostAdopter adopter, NodeSpec node) throws InterruptedException {
        HostAdopter.Installed found = adopter.inspect(node, Optional.empty());
        return new EtcdOnHost(
                found.member().member().name(),
                found.member().unit().name(),
                found.member().dataDirectory(),
                found.data());
    }
}
