package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the data directory, the name and the peer URLs that a member has on its host with the cluster file. Somebody who has changed
 * one of them by hand, as for a restore, would lose that work to new files and a restart. A change in the cluster file is no such
 * difference: the host then still matches the file that was applied last.
 */
public record MemberOnHost(NodeLayout layout) {

    /** @param edit makes the cluster file agree with the host */
    private record Difference(StepState.Blocked refusal, UnaryOperator<ClusterText> edit) {}

    /** Empty if the member's files may be written. */
    public Optional<StepState.Blocked> refusal() throws InterruptedException {
        return difference().map(Difference::refusal);
    }

    /** The change to the cluster file that removes the reason of the {@link #refusal}. Another reason may show afterwards. */
    public Optional<UnaryOperator<ClusterText>> edit() throws InterruptedException {
        return difference().map(Difference::edit);
    }

    private Optional<Difference> difference() throws InterruptedException {
        if (!layout.joined()) {
            return Optional.empty();
        }
        Node node = layout.node();
        if (node.status().alive()) {
            Optional<Difference> directory = directoryInUse();
            return directory.isPresent() ? directory : otherIdentity();
        }
        // A start with a mistyped directory leaves data there too, but without writes.
        Optional<Path> configured = configured()
                .flatMap(settings -> settings.path(Setting.DATA_DIR))
                .filter(Path::isAbsolute)
                .filter(path -> known().noneMatch(each -> each.dataDirectory().equals(path)));
        return configured.isPresent()
                        && revision(configured.get()).orElse(Long.MAX_VALUE) > 1
                        && !new HostQueries(node.host()).isSameFile(configured.get(), node.dataDirectory())
                ? Optional.of(directories("is configured with", configured.get()))
                : Optional.empty();
    }

    /** Empty unless its process has the database of another directory open, whatever its files say. */
    public Optional<StepState.Blocked> refusalOfRestart() throws InterruptedException {
        return directoryInUse().map(Difference::refusal);
    }

    private Optional<Difference> directoryInUse() throws InterruptedException {
        Optional<Path> used = otherDirectory(layout.node().status());
        return used.isPresent() ? Optional.of(directories("runs with", used.get())) : Optional.empty();
    }

    /** Present if its process has the database of another directory open. The first detail is that directory. */
    public Optional<HostFact> movedData() throws InterruptedException {
        return otherDirectory(layout.node().status())
                .map(used -> HostFact.of(
                        "other-directory",
                        used,
                        layout.node().dataDirectory(),
                        layout.runtime().site().toKeepDataDirectory(update())));
    }

    /** The member as the cluster file has it, and as it was applied last. */
    private Stream<Node> known() {
        return Stream.concat(Stream.of(layout.node()), layout.move().map(MemberMove::former).stream());
    }

    private Optional<Path> otherDirectory(ServiceStatus status) throws InterruptedException {
        Optional<Path> other = Optional.empty();
        for (Node node : known().toList()) {
            other = OpenFiles.of(node, status).otherDataDirectory();
            if (other.isEmpty()) {
                break;
            }
        }
        // Such a runtime has its own check, and its own way back.
        return other.isPresent() && layout.runtime().data().hasOtherDataDirectory(layout.node())
                ? Optional.empty()
                : other;
    }

    private Difference directories(String how, Path used) throws InterruptedException {
        Path wanted = layout.node().dataDirectory();
        var refusal = new StepState.Blocked(
                "%s %s the data directory %s (%s), but the cluster file has %s (%s); applying the file would switch it to that data"
                        .formatted(layout.name(), how, used, content(used), wanted, content(wanted)),
                "to keep %1$s, %2$s. To go back to %3$s instead, stop etcd on that host and rename %1$s first"
                        .formatted(used, layout.runtime().site().toKeepDataDirectory(update()), wanted));
        return new Difference(
                refusal, text -> text.withOption(layout.name(), Setting.DATA_DIR.flag(), used.toString()));
    }

    private String update() {
        return "update the cluster file with 'cluster up %s --update-file'"
                .formatted(layout.spec().name());
    }

    private String content(Path directory) throws InterruptedException {
        return revision(directory)
                .filter(revision -> revision > 0)
                .map(revision -> "revision " + revision)
                .orElse("no readable data");
    }

    /** Empty if it cannot be read, and 0 if it has no data. */
    private Optional<Long> revision(Path directory) throws InterruptedException {
        try {
            return Optional.of(DataDirectories.on(layout.host()).revision(directory));
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    /** A name or a URL in its settings is in effect only if its own member list agrees. Otherwise it is a mistake that may be corrected. */
    private Optional<Difference> otherIdentity() throws InterruptedException {
        NodeSettings settings = configured().orElse(NodeSettings.NONE);
        Optional<String> name = settings.get(Setting.NAME)
                .filter(NodeSpec::isValidName)
                .filter(found -> known().noneMatch(each -> each.isCalled(found)));
        Set<String> peers = places(settings.list(Setting.INITIAL_ADVERTISE_PEER_URLS));
        boolean moved = !peers.isEmpty()
                && known().noneMatch(each -> places(each.settings().list(Setting.INITIAL_ADVERTISE_PEER_URLS))
                        .equals(peers));
        Optional<StoredIdentity> data =
                name.isPresent() || moved ? layout.node().readIdentity() : Optional.empty();
        Optional<Member> own = data.flatMap(StoredIdentity::ownEntry);
        if (own.isEmpty()) {
            return Optional.empty();
        }
        long revision = data.orElseThrow().revision();
        boolean shared = own.get()
                .sharesName(
                        data.orElseThrow().database().orElseThrow().cluster().members());
        if (name.equals(Optional.of(own.get().name())) && !shared) {
            String remedy = layout.runtime().site().toKeepName("to keep that name, " + update());
            return Optional.of(new Difference(
                    new StepState.Blocked(identity("name", name.get(), layout.name(), revision), remedy),
                    text -> text.withName(layout.name(), name.get())));
        }
        String wanted = String.join(",", new JoiningMember(layout.node()).peerUrls());
        if (!moved || !places(own.get().peerUrls()).equals(peers)) {
            return Optional.empty();
        }
        String reason = identity("peer URL", String.join(",", own.get().peerUrls()), wanted, revision);
        return Optional.of(new Difference(
                new StepState.Blocked(reason, "to keep that peer URL, " + update()),
                text -> withPeerUrls(text, settings)));
    }

    /** The member must go on listening where it is advertised. */
    private ClusterText withPeerUrls(ClusterText text, NodeSettings settings) {
        ClusterText edited = text;
        for (Setting urls : List.of(Setting.LISTEN_PEER_URLS, Setting.INITIAL_ADVERTISE_PEER_URLS)) {
            if (!settings.list(urls).isEmpty()) {
                edited = edited.withOption(layout.name(), urls.flag(), String.join(",", settings.list(urls)));
            }
        }
        return edited;
    }

    /** Without their schemes, which change when TLS is turned on. */
    private static Set<String> places(List<String> urls) {
        return urls.stream().map(url -> url.replaceFirst("^\\w+://", "")).collect(Collectors.toSet());
    }

    private String identity(String what, String used, String wanted, long revision) {
        return "the member on %s runs with the %s %s (revision %d), but the cluster file has %s"
                .formatted(layout.host().name(), what, used, revision, wanted);
    }

    /** Empty if its files cannot be understood. New files are the repair for that. */
    public Optional<NodeSettings> configured() throws InterruptedException {
        try {
            Optional<MemberTexts> texts = layout.runtime().definitions().texts(layout);
            if (texts.isPresent() || layout.adopted()) {
                return texts.map(found -> found.settings(Optional.empty()).settings());
            }
            Path file = layout.node().configuration().file();
            var reader = new ConfigurationReader(_ -> Optional.empty(), Optional.empty());
            return layout.host()
                    .files()
                    .presentText(file)
                    .map(text -> reader.read(file.toString(), text).settings());
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }
}
