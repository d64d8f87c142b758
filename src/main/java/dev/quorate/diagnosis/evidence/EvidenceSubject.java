package dev.quorate.diagnosis.evidence;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster that a diagnosis is about.
 *
 * @param name its name, or its first endpoint
 * @param scope what commands need to mean this cluster, with a space before it; empty if they mean it anyway
 * @param unknown empty if it has a cluster file
 * @param options see {@link dev.quorate.session.ConnectionFlags#ofLine}
 * @param ended present if it no longer exists
 */
public record EvidenceSubject(
        String name,
        String scope,
        Known known,
        Optional<UnknownCluster> unknown,
        List<String> options,
        Optional<EndedCluster> ended) {

    public EvidenceSubject(String name, String scope, Known known, Optional<UnknownCluster> unknown) {
        this(name, scope, known, unknown, List.of(), Optional.empty());
    }

    /** With more options. */
    public EvidenceSubject with(List<String> more) {
        return new EvidenceSubject(
                name,
                scope,
                known,
                unknown,
                Stream.concat(options.stream(), more.stream()).toList(),
                ended);
    }

    EvidenceSubject with(EndedCluster end) {
        return new EvidenceSubject(name, scope, known, Optional.empty(), options, Optional.of(end));
    }

    /** The same cluster, if its cluster file must be updated before a change. */
    EvidenceSubject outdated() {
        return new EvidenceSubject(name, scope, known, Optional.of(UnknownCluster.outdated(name)), options, ended);
    }

    /** How much this machine knows of a cluster. */
    public enum Known {
        /** Only its endpoints. */
        ENDPOINTS,
        /** Its hosts, but not that it has ever run on them. */
        CLUSTER_FILE,
        /** Its hosts, from an adoption. Nothing on this machine shows that it has ever served. */
        NEVER_SEEN,
        /** Its hosts, and that it has run on them. */
        HOSTS
    }
}
