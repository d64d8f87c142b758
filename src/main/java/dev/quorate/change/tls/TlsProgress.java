package dev.quorate.change.tls;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.MemberOnHost;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.model.spec.TlsSwitch.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How far a switch to TLS has come on the hosts. The record says only what was intended: its phase may have failed on the first member,
 * and another operator may have undone or continued it.
 *
 * @param members the phase of each member whose settings could be read
 * @param unread what could not be read, for messages
 */
public record TlsProgress(TlsSwitch recorded, Map<String, Phase> members, List<String> unread) {

    public TlsProgress {
        members = Collections.unmodifiableMap(new TreeMap<>(members));
        unread = List.copyOf(unread);
    }

    /** Only reads. {@code cluster} must be in a switch to TLS. */
    public static TlsProgress read(OperationContext cluster) throws InterruptedException {
        TlsSwitch recorded = cluster.spec().tls().underWay().orElseThrow();
        Map<String, Phase> members = new TreeMap<>();
        List<String> unread = new ArrayList<>();
        ParallelWork.onHosts(
                        cluster.current(), member -> Map.entry(member.name(), new MemberOnHost(member).configured()))
                .forEach(found -> found.getValue()
                        .flatMap(settings -> phaseOf(settings, recorded))
                        .ifPresentOrElse(
                                phase -> members.put(found.getKey(), phase),
                                () -> unread.add("the settings of " + found.getKey())));
        // A member gets its new peer URL in the member list before its files.
        if (!members.isEmpty() && Collections.max(members.values()) == Phase.PEER_CERTIFICATES) {
            listedWithTls(cluster)
                    .ifPresentOrElse(
                            names -> names.forEach(name -> members.put(name, Phase.PEERS)),
                            () -> unread.add("the member list"));
        }
        return new TlsProgress(recorded, members, unread);
    }

    private static Optional<List<String>> listedWithTls(OperationContext cluster) throws InterruptedException {
        try {
            return cluster.etcd()
                    .tryProbe()
                    .map(state -> state.listed().stream()
                            .filter(member -> hasTls(member.peerUrls()))
                            .map(Member::name)
                            .toList());
        } catch (OperatorException e) {
            Tolerated.failure("read the member list", e);
            return Optional.empty();
        }
    }

    /** Each phase is known by the setting that it changes. Empty if the member has no URLs, as when its files are lost. */
    static Optional<Phase> phaseOf(NodeSettings settings, TlsSwitch change) {
        if (settings.list(Setting.LISTEN_CLIENT_URLS).isEmpty()) {
            return Optional.empty();
        }
        return change.phases().reversed().stream()
                .filter(phase -> shows(settings, phase))
                .findFirst()
                .or(() -> Optional.of(Phase.PLAIN));
    }

    private static boolean shows(NodeSettings settings, Phase phase) {
        return switch (phase) {
            case PLAIN -> true;
            case PEER_CERTIFICATES ->
                settings.get(Setting.PEER_CERT_FILE).isPresent()
                        || settings.get(Setting.PEER_AUTO_TLS)
                                .filter(Boolean::parseBoolean)
                                .isPresent();
            case PEERS -> hasTls(settings.list(Setting.LISTEN_PEER_URLS));
            case BOTH_SCHEMES -> hasTls(settings.list(Setting.LISTEN_CLIENT_URLS));
            case CLIENTS_MOVE -> hasTls(settings.list(Setting.ADVERTISE_CLIENT_URLS));
        };
    }

    private static boolean hasTls(List<String> urls) {
        return urls.stream().map(Endpoint::new).anyMatch(Endpoint::secure);
    }

    /** The switch in the last phase that a member has reached. What could not be read may be the first to have the recorded phase. */
    public TlsSwitch actual() {
        if (members.isEmpty()) {
            return recorded;
        }
        Phase last = Collections.max(members.values());
        boolean next =
                distance(Collections.min(members.values()), recorded.phase()) == 1 && last.isBefore(recorded.phase());
        // The clients move while all members still have the settings of the phase before.
        return next && (!unread.isEmpty() || recorded.phase() == Phase.CLIENTS_MOVE) ? recorded : recorded.in(last);
    }

    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!unread.isEmpty()) {
            notes.add("warning: the phase of the switch to TLS was not checked against %s, which could not be read"
                    .formatted(StepDescription.inSentence(unread)));
        }
        if (!actual().equals(recorded)) {
            notes.add("the hosts show another phase of the switch to TLS than this machine had recorded: "
                    + actual().phase().text());
        }
        return notes;
    }

    /** @throws OperatorException if members are so far apart that the next restart would cut one off */
    void requireTogether(String cluster) {
        List<String> behind = members.entrySet().stream()
                .filter(member -> distance(member.getValue(), actual().phase()) > 1)
                .map(Map.Entry::getKey)
                .toList();
        if (!behind.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot continue the switch of %s to TLS: the settings of %s lack a phase that is recorded as complete"
                            .formatted(cluster, StepDescription.inSentence(behind)),
                    "rebuild %s with 'member replace', which gives it the settings of the present phase"
                            .formatted(behind.size() == 1 ? "that member" : "each of these members"));
        }
    }

    /** The plain phase is not in the list, and so comes right before its first. */
    private int distance(Phase from, Phase to) {
        return recorded.phases().indexOf(to) - recorded.phases().indexOf(from);
    }
}
