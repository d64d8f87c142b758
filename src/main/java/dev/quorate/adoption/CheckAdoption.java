package dev.quorate.adoption;

import dev.quorate.adapter.x509.Certificate;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.PortSettings;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Blocks changes to a host that adoption described wrongly. Earlier releases gave every member the paths, options and
 * certificate subject of the first one, and adoption still has to guess for a host that it cannot reach. A setting is wrong if
 * the host has neither the value that was adopted nor the one that is wanted now.
 */
public record CheckAdoption(NodeLayout layout) implements CheckStep {
    @Override
    public StepLabel label() {
        return new StepLabel("check adopted settings", layout.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<NodeSpec> member = layout.unverified().flatMap(this::memberIn);
        if (member.isEmpty()) {
            return StepState.done();
        }
        Optional<NodeSettings> found = new FoundContent(layout).installedSettings();
        if (found.isEmpty()) {
            return StepState.done();
        }
        ClusterSpec adopted = layout.unverified().orElseThrow();
        List<String> wrong = new ArrayList<>(wrongOptions(found.get(), adopted, member.get()));
        for (PortSettings port : List.of(PortSettings.CLIENTS, PortSettings.PEERS)) {
            wrongSubject(found.get(), port, MemberDifferences.request(adopted, member.get(), port))
                    .ifPresent(wrong::add);
        }
        if (wrong.isEmpty()) {
            return StepState.done();
        }
        return StepState.blocked(
                "the adopted cluster file does not match %s: %s"
                        .formatted(layout.member().name(), String.join("; ", wrong)),
                ("run 'cluster adopt %s --hosts %s%s --force' to rewrite the cluster file without changing"
                                + " the hosts; if the host was changed by mistake, undo that change instead")
                        .formatted(layout.spec().name(), layout.member().sshHost(), unitFlag()));
    }

    /** This member in {@code adopted}, where it may have had another name. */
    private Optional<NodeSpec> memberIn(ClusterSpec adopted) {
        return adopted.member(layout.member().name())
                .or(() -> adopted.members().stream()
                        .filter(old -> old.address().equals(layout.member().address()))
                        .findFirst());
    }

    private List<String> wrongOptions(NodeSettings found, ClusterSpec adopted, NodeSpec member) {
        OptionComparison comparison = OptionComparison.of(layout.spec());
        NodeSettings wanted = layout.node().settings();
        List<Setting> notAdopted = comparison.differences(found, new MemberSettings(adopted).of(member, State.NEW));
        return comparison.differences(found, wanted).stream()
                .filter(option -> notAdopted.contains(option) && !option.equals(Setting.FORCE_NEW_CLUSTER))
                .map(option -> difference(
                        option.flag(),
                        found.get(option).orElse("not set"),
                        wanted.get(option).orElse("not set")))
                .toList();
    }

    private Optional<String> wrongSubject(NodeSettings found, PortSettings port, Optional<CertificateRequest> adopted)
            throws InterruptedException {
        Optional<Path> file = found.path(port.certificate());
        Optional<CertificateRequest> wanted = MemberDifferences.request(layout.spec(), layout.member(), port);
        if (file.isEmpty() || wanted.isEmpty() || adopted.isEmpty()) {
            return Optional.empty();
        }
        List<Subject> known = List.of(wanted.get().subject(), adopted.get().subject(), Subject.EMPTY);
        return FoundCertificate.at(layout.host(), file.get())
                .map(Certificate::subject)
                .filter(subject -> !known.contains(subject))
                .map(subject -> difference("the subject of " + file.get(), subject, known.getFirst()));
    }

    private static String difference(String what, Object onHost, Object inFile) {
        return "%s is %s on the host, but %s in the cluster file".formatted(what, onHost, inFile);
    }

    private String unitFlag() {
        String unit = layout.spec().service().name();
        return unit.equals(ServiceSpec.DEFAULT.name()) ? "" : " --unit " + unit;
    }
}
