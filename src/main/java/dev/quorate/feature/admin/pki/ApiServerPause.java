package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.feature.admin.pki.RotateAuthority.Phase;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.pki.AuthorityRotation;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.PkiStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Stops a rotation of the CA between its steps if Kubernetes uses the cluster. An API server reads its CA file only when it
 * starts, and its certificate may be a copy on another machine.
 *
 * <p>A file next to the new CA records each stop, with the API servers that ran then. They must be gone before the next step.
 *
 * @param connect to the cluster, with the files that the store has at that time
 */
record ApiServerPause(String cluster, PkiStore store, Supplier<EtcdClient> connect, Clock clock) {

    /**
     * An API server deletes its key among the master leases when it starts, and creates it again. The holder in its Lease object
     * does not tell of a restart: it stays the same.
     */
    private record ApiServerRun(String address, long created) {
        String id() {
            return address + " " + created;
        }
    }

    /** Whether the rotation may stop after {@code phase}. It may if the cluster cannot be asked now. */
    boolean mayFollow(Phase phase) {
        try {
            return follows(phase);
        } catch (OperatorException e) {
            return true;
        }
    }

    /** Whether the rotation stops after {@code phase}. It does so only once. */
    boolean follows(Phase phase) {
        if (Files.exists(file(phase))) {
            return false;
        }
        return switch (phase) {
            case TRUST_BOTH -> !exports().isEmpty() || hasKeys(KubeValue.REGISTRY);
            case ISSUE -> !running().isEmpty();
            case DROP_OLD -> false;
        };
    }

    /** Records the stop after {@code phase}, and returns what to tell the operator. */
    Failure begin(Phase phase) {
        write(phase, running().stream().map(server -> server.id() + "\n").collect(Collectors.joining()));
        String why = phase == Phase.TRUST_BOTH
                ? "Kubernetes uses %s, and its API servers must trust the new CA before the next step"
                : "the API servers that use %s need a certificate from the new CA before the next step";
        String what =
                "the rotation has stopped after step %d of 3: %s".formatted(phase.number(), why.formatted(cluster));
        return new Failure(what, hint(phase), ExitCode.ERROR, Refusal.PAUSED);
    }

    /** @throws OperatorException if an API server still runs that ran at the stop before {@code phase} */
    void requireRestartedFor(Phase phase, boolean dryRun) {
        if (phase == Phase.TRUST_BOTH) {
            return;
        }
        Phase before = phase == Phase.ISSUE ? Phase.TRUST_BOTH : Phase.ISSUE;
        List<String> recorded = read(before);
        if (recorded.isEmpty()) {
            return;
        }
        List<String> old = running().stream()
                .filter(server -> recorded.contains(server.id()))
                .map(ApiServerRun::address)
                .sorted()
                .toList();
        if (!old.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    ("the API server at %s has not been restarted since step %d, so it could not connect to"
                                    + " etcd after step %d")
                            .formatted(String.join(", ", old), before.number(), phase.number()),
                    hint(before));
        }
        if (!dryRun) {
            write(before, "");
        }
    }

    private Hint hint(Phase done) {
        String files = exports().isEmpty()
                ? withoutExport(done)
                : "copy the files in %s to /etc/kubernetes/pki on each API server"
                        .formatted(String.join(" and ", exports()));
        return Hint.fix("%s, restart the API servers ('kube restart %s' restarts those that run on the members' hosts)"
                        .formatted(files, cluster))
                .plus(", then ", Hint.repeat("run 'pki rotate-ca %s' again".formatted(cluster)));
    }

    private String withoutExport(Phase done) {
        return done == Phase.TRUST_BOTH
                ? "replace the --etcd-cafile of each API server with %s"
                        .formatted(rotation().trusted())
                : "copy the files written by 'pki export apiserver-etcd-client --format kubeadm' to each API server";
    }

    private List<String> exports() {
        return ClientBundle.of(store).stream()
                .filter(bundle -> bundle.format() == ClientBundle.Format.KUBEADM)
                .map(bundle -> bundle.target().toString())
                .toList();
    }

    private boolean hasKeys(String prefix) {
        return !read(request(prefix).withLimit(1).withKeysOnly(true)).isEmpty();
    }

    /** A key without a lease is left over from an API server that is gone. */
    private List<ApiServerRun> running() {
        return read(request(KubeValue.MASTER_LEASES)).stream()
                .filter(key -> key.lease() != 0)
                .map(key -> new ApiServerRun(
                        Quoting.of(key.key().word().substring(KubeValue.MASTER_LEASES.length())), key.createRevision()))
                .toList();
    }

    private static RangeRequest request(String prefix) {
        return RangeRequest.of(KeyRange.prefix(Bytes.of(prefix)));
    }

    /** Nothing if this user may not read the keys: then only an export tells of Kubernetes. */
    private List<KeyValue> read(RangeRequest request) {
        try (EtcdClient client = connect.get()) {
            return client.keys().range(request).keyValues();
        } catch (OperatorException e) {
            if (e.failure().refusal().isAboutLogin()) {
                return List.of();
            }
            throw e;
        }
    }

    private AuthorityRotation rotation() {
        return new AuthorityRotation(store, clock);
    }

    private Path file(Phase phase) {
        return rotation().trusted().resolveSibling("api-servers-after-step-" + phase.number());
    }

    private List<String> read(Phase phase) {
        try {
            return Files.exists(file(phase)) ? Files.readAllLines(file(phase)) : List.of();
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read " + file(phase), e);
        }
    }

    private void write(Phase phase, String text) {
        try {
            AtomicFile.write(file(phase), text);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file(phase), e);
        }
    }
}
