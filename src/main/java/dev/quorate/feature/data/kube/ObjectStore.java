package dev.quorate.feature.data.kube;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The objects of Kubernetes at one time: in etcd at a revision, or in a snapshot. Paths are without the API server's prefix. */
interface ObjectStore {

    /** Those that have objects. */
    List<KubeResource> resources();

    Optional<StoredObject> at(String path);

    /** Reads the objects whose paths begin with {@code path}, one after another. */
    void eachBelow(String path, Consumer<StoredObject> reader);
}
