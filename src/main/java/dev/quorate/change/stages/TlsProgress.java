package dev.quorate.change.stages;

import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec.TlsSpec;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out from the hosts how far a switch to TLS has come. The record says only what was intended: its phase may have failed on the
 * first member, and another operator may have undone or continued it.
 *
 * @param cluster in the recorded phase, with all its hosts
 */
public record TlsProgress(OperationContext cluster) {

    /**
     * Records the last phase that a member has reached, unless a console is working on the cluster or a host cannot be read.
     *
     * @return a note for the operator if that is not the recorded phase
     * @throws OperatorException if members are so far apart that the next restart would cut one off
     */
    public Optional<String> correctRecord() throws InterruptedException {
        Optional<Map<String, Phase>> found =
                ClusterLock.holder(cluster.clusterDirectory()).isPresent() ? Optional.empty() : ofMembers();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Phase actual = actual(found.get());
        if (actual == recorded().phase()) {
            return Optional.empty();
        }
        Path file = cluster.clusterDirectory().tlsSwitch();
        try {
            AtomicFile.write(file, TlsSwitchRecord.text(recorded().in(actual)));
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot write " + file, e);
        }
        return Optional.of(
                "the hosts show another phase of the switch to TLS than this machine had recorded: " + actual.text());
    }

    private TlsSwitch recorded() {
        return cluster.spec().tls().underWay().orElseThrow();
    }

    private List<Phase> phases() {
        return Stream.concat(Stream.of(Phase.PLAIN), recorded().phases().stream())
                .toList();
    }

    /** The clients move while all members still have the settings of the phase before. */
    private Phase actual(Map<String, Phase> members) {
        Phase first = Collections.min(members.values());
        Phase last = Collections.max(members.values());
        if (phases().indexOf(last) - phases().indexOf(first) > 1) {
            List<String> behind = members.keySet().stream()
                    .filter(name -> members.get(name) == first)
                    .toList();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot continue the switch of %s to TLS: the settings of %s lack a phase that is recorded as complete"
                            .formatted(cluster.name(), StepDescription.inSentence(behind)),
                    "rebuild %s with 'member replace', which gives it the settings of the present phase"
                            .formatted(behind.size() == 1 ? "that member" : "each of these members"));
        }
        return first == Phase.BOTH_SCHEMES && recorded().phase() == Phase.CLIENTS_MOVE ? Phase.CLIENTS_MOVE : last;
    }

    /** The phase that each member has reached; empty if that is not known for all. */
    private Optional<Map<String, Phase>> ofMembers() throws InterruptedException {
        try {
            List<String> names =
                    cluster.current().stream().map(NodeLayout::name).toList();
            List<Optional<Phase>> phases = ParallelWork.onHosts(names, this::ofFiles);
            if (names.isEmpty() || phases.contains(Optional.<Phase>empty())) {
                return Optional.empty();
            }
            Map<String, Phase> members = new LinkedHashMap<>();
            names.forEach(
                    name -> members.put(name, phases.get(names.indexOf(name)).orElseThrow()));
            return withListedUrls(members);
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** A member gets its new peer URL in the member list before its files. Without that list, only the record knows. */
    private Optional<Map<String, Phase>> withListedUrls(Map<String, Phase> members) throws InterruptedException {
        if (!recorded().ofPeers() || Collections.max(members.values()) != Phase.PEER_CERTIFICATES) {
            return Optional.of(members);
        }
        return cluster.etcd().tryProbe().map(state -> {
            state.listed().stream()
                    .filter(member -> member.peerUrls().stream().anyMatch(url -> url.startsWith("https:")))
                    .forEach(member -> members.replace(member.name(), Phase.PEERS));
            return members;
        });
    }

    /** The phase whose settings differ least from the files of {@code member}. Other edits differ from all phases alike. */
    private Optional<Phase> ofFiles(String member) throws InterruptedException {
        var stages = new TlsStages(cluster, recorded(), PlanOptions.NONE, TurnOnTls.Reconnection.NONE);
        Map<Phase, Long> differences = new EnumMap<>(Phase.class);
        for (Phase phase : phases()) {
            OperationContext wanted = phase == Phase.CLIENTS_MOVE ? withOnlyTls(stages) : stages.in(phase);
            changedText(wanted, member).ifPresent(length -> differences.put(phase, length));
        }
        return differences.size() < phases().size()
                ? Optional.empty()
                : differences.keySet().stream().min(Comparator.comparing(differences::get));
    }

    /** The cluster file may no longer have the modes that the switch leads to. */
    private OperationContext withOnlyTls(TlsStages stages) {
        ClusterSpec last = recorded()
                .in(Phase.CLIENTS_MOVE)
                .applyTo(cluster.cluster().document().spec());
        TlsSpec tls = last.tls();
        var complete = new TlsSpec(tls.clients(), tls.peers(), tls.min(), tls.max(), tls.ciphers());
        return stages.as(
                new KnownCluster(
                        cluster.cluster().document(),
                        last.withConfiguration(last.configuration().withTls(complete)),
                        cluster.clusterDirectory()),
                _ -> Optional.empty());
    }

    private static Optional<Long> changedText(OperationContext wanted, String member) throws InterruptedException {
        long length = 0;
        for (Step step : TlsRestart.edits(wanted).steps()) {
            StepState state = step.target().equals(member) ? step.inspect() : StepState.done();
            if (state instanceof StepState.Needed needed) {
                length += needed.changes().stream()
                        .filter(Change.LineChange.class::isInstance)
                        .mapToLong(change -> change.text().length())
                        .sum();
            } else if (!(state instanceof StepState.Done)) {
                return Optional.empty();
            }
        }
        return Optional.of(length);
    }
}
