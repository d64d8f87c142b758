package dev.quorate.diagnosis.repair;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.change.recovery.RecoveryRequest;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.advice.Advice;
import dev.quorate.cluster.advice.AdviceText;
import dev.quorate.cluster.advice.Loss;
import dev.quorate.cluster.advice.Option;
import dev.quorate.cluster.advice.Precondition;
import dev.quorate.cluster.advice.RepairOptions;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.RunEvidence;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.StoredIdentity;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The rungs of the ladder in the words of k3s and RKE2, whose members only their own commands may change. A step that the hosts show as
 * done is omitted, so that each diagnosis begins with the next one.
 */
public record RancherAdvice(Repairs repairs, ClusterSpec cluster, Map<String, RancherServer> servers) {

    private static final String BUMP = Long.toString(RecoveryRequest.DEFAULT_BUMP);
    private static final String AGAIN = "; then run recover again";

    /**
     * Data from which a snapshot can be made.
     *
     * @param word for {@code snapshot copy}
     * @param mark differs between two sources and changes with the data, so that an outdated snapshot is never taken for that of this source
     * @param time when its data was last changed
     * @param member whose server is reset with it
     */
    private record Source(String word, String text, String mark, Instant time, String member, Loss loss) {}

    /** Empty unless k3s or RKE2 runs the members. */
    public static Optional<RancherAdvice> of(Repairs repairs) {
        RunEvidence runs = repairs.evidence().site().runs();
        return runs.cluster()
                .filter(spec -> spec.service().hasRancherServers())
                .map(spec -> new RancherAdvice(repairs, spec, runs.servers()));
    }

    /** Each option ends with the first step that their commands replace. */
    public RepairOptions insteadOf(RepairOptions planned) {
        RepairOptions options = RepairOptions.NONE;
        for (Option option : planned.all()) {
            List<Advice> before =
                    option.until(step -> replacements(step).isPresent()).steps();
            if (before.size() == option.steps().size()) {
                options = options.or(before);
            } else {
                Advice step = option.steps().get(before.size());
                options = options.orElse(replacements(step)
                        .orElseThrow()
                        .map(own -> new Option(before)
                                .then(List.of(own.first().onlyIfAlso(step)))
                                .then(own.rest())));
            }
        }
        return options;
    }

    private Optional<RepairOptions> replacements(Advice step) {
        if (step.action().rejoinsMember() && step.action() != Action.REPLACE_HOST) {
            return Optional.of(RepairOptions.of(rejoin(step.members().getFirst(), step.loss(), serving())));
        }
        return Optional.ofNullable(
                switch (step.action()) {
                    case START_MEMBERS, CONFIGURE_MEMBERS -> RepairOptions.of(startable(step));
                    case RESTART_MEMBER -> RepairOptions.of(start(step.members(), "restart", AGAIN));
                    case FORCE_NEW_CLUSTER, FORCE_FROM_MEMBER -> fromSurvivor(step);
                    case RESTORE, RESTORE_OTHER ->
                        fromCopies(copies()).or(copies().isEmpty() ? List.of(noCopy()) : List.of());
                    default -> null;
                });
    }

    /** A server without data would create a cluster of its own, or fail to join. */
    private List<Advice> startable(Advice step) {
        List<String> stopped = repairs.evidence().names(MemberCondition.STOPPED);
        return List.of(
                stopped.isEmpty()
                        ? repairs.machines().readLogs(step.members(), "shows why the server does not run etcd")
                        : start(stopped, "restart", AGAIN).losing(step.loss()));
    }

    private Advice start(List<String> members, String verb, String afterwards) {
        boolean active = members.stream()
                .flatMap(name -> server(name).stream())
                .anyMatch(server -> server.settings().active());
        return repairs.step(
                Action.START_K3S,
                members,
                hosts(members),
                cluster.service().name(),
                afterwards,
                active ? verb : "start");
    }

    private RepairOptions fromSurvivor(Advice step) {
        String name = step.members().getFirst();
        Optional<DataDirectory> found = repairs.evidence().members().stream()
                .filter(member -> member.name().equals(name))
                .flatMap(member -> member.data().stream())
                .findFirst();
        Optional<RancherServer> server = server(name);
        if (found.isEmpty() || server.isEmpty()) {
            return RepairOptions.of(repairs.machines().reachFiles(List.of(name)));
        }
        DataDirectory data = found.get();
        String salvage = step.arguments().getFirst().contains("--salvage") ? " --salvage" : "";
        Instant written = server.get().changed("db/etcd/member/snap/db").orElse(Instant.MIN);
        var own = new Source(
                location(name, server.get().settings().dataDirectory()) + salvage,
                "the data of %s (revision %d)".formatted(name, data.revision()),
                data.revision() + "-" + data.lastIndex(),
                written,
                name,
                step.loss());

        Map<Boolean, List<Source>> newer = copies().stream()
                .collect(Collectors.partitioningBy(copy -> copy.loss()
                        .since()
                        .filter(time -> copy.loss().keptRevision() > 0
                                ? copy.loss().keptRevision() > data.highestRevision()
                                : time.isAfter(written))
                        .isPresent()));
        return fromCopies(newer.getOrDefault(true, List.of()))
                .or(reset(own))
                .or(fromCopies(newer.getOrDefault(false, List.of())));
    }

    /** The newest snapshot on the servers and on this machine, and the newest data that was moved aside; the newest first. */
    private List<Source> copies() {
        List<Source> all = new ArrayList<>();
        for (boolean snapshot : List.of(true, false)) {
            servers.entrySet().stream()
                    .flatMap(server -> server.getValue().copies().stream()
                            .filter(copy -> copy.snapshot() == snapshot)
                            .map(copy -> source(server.getKey(), copy)))
                    .max(Comparator.comparing(Source::time))
                    .ifPresent(all::add);
        }
        repairs.evidence()
                .past()
                .snapshot()
                .ifPresent(last -> servers.keySet().stream()
                        .findFirst()
                        .ifPresent(member -> all.add(new Source(
                                Quoting.of(last.file().toString()),
                                "the snapshot on this machine",
                                Long.toString(last.saved().getEpochSecond()),
                                last.saved(),
                                member,
                                Loss.afterSnapshot(last.revision(), last.saved())))));
        all.sort(Comparator.comparing(Source::time).reversed());
        return all;
    }

    private Source source(String member, RancherServer.Copy copy) {
        return new Source(
                location(member, copy.path()),
                (copy.snapshot() ? "the snapshot of " : "the data that was last changed at ")
                        + AdviceText.time(copy.time()),
                Long.toString(copy.time().getEpochSecond()),
                copy.time(),
                member,
                copy.snapshot()
                        ? Loss.afterSnapshot(copy.revision(), copy.time())
                        : new Loss(Loss.Kind.LATER_WRITES, copy.revision(), Optional.empty()));
    }

    private RepairOptions fromCopies(List<Source> sources) {
        return sources.stream()
                .map(source -> RepairOptions.of(reset(source)))
                .reduce(RepairOptions.NONE, RepairOptions::or);
    }

    private Advice noCopy() {
        return repairs.step(
                        Action.USE_OTHER_SYSTEM,
                        "no snapshot was found; copy one, as from S3, into the snapshot directory of a server" + AGAIN)
                .losing(Loss.of(Loss.Kind.AFTER_SNAPSHOT));
    }

    private List<Advice> reset(Source source) {
        RancherServer server = Objects.requireNonNull(servers.get(source.member()));
        if (server.settings().byRancher()) {
            return List.of(inRancher("restore a snapshot there").losing(Loss.of(Loss.Kind.AFTER_SNAPSHOT)));
        }
        List<String> member = List.of(source.member());
        String name = "rescued-%s.db".formatted(source.mark());
        Path file = server.settings().directory().resolve(name);
        List<String> active = servers.entrySet().stream()
                .filter(each -> each.getValue().settings().active())
                .map(Map.Entry::getKey)
                .toList();
        List<Advice> steps = new ArrayList<>();
        if (!active.isEmpty()) {
            steps.add(repairs.step(
                    Action.STOP_K3S, active, hosts(active), cluster.service().name()));
        }
        if (!server.has(name)) {
            steps.add(repairs.step(
                    Action.MAKE_SNAPSHOT, member, source.word(), location(source.member(), file), BUMP, source.text()));
        }
        if (!server.settings().serverSetIn().isEmpty()) {
            steps.add(repairs.step(
                    Action.CONFIGURE_K3S, member, hosts(member), "remove the setting server from " + places(server)));
        }
        steps.add(repairs.step(
                        Action.RESET_K3S,
                        member,
                        hosts(member),
                        server.settings().reset(file))
                .losing(source.loss()));
        steps.add(start(member, "start", AGAIN));
        steps.set(0, steps.getFirst().losing(source.loss()));
        return steps;
    }

    private Advice inRancher(String what) {
        return repairs.step(
                Action.USE_OTHER_SYSTEM,
                "Rancher manages this cluster, so do not reset or rejoin a server manually; open Cluster Management in Rancher, and "
                        + what);
    }

    /** The server that was reset and not started since, or else one that others still have to join. */
    public Optional<String> restored() {
        return servers.keySet().stream()
                .filter(name -> server(name).orElseThrow().awaitsStart()
                        || !leftBehind(name).isEmpty())
                .max(Comparator.comparing(
                                (String name) -> server(name).orElseThrow().awaitsStart())
                        .thenComparingLong(name -> server(name)
                                .orElseThrow()
                                .data()
                                .map(StoredIdentity::revision)
                                .orElse(0L)));
    }

    /** Those that its reset has dropped, and those without data that no server lists. */
    public List<String> leftBehind(String restored) {
        RancherServer own = server(restored).orElseThrow();
        boolean leads = own.data().isPresent()
                && (own.wasRescued()
                        || repairs.evidence().names(MemberCondition.SERVES).contains(restored));
        Predicate<RancherServer> unlisted = other -> other.data().isEmpty()
                && servers.values().stream()
                        .flatMap(each -> each.listed().stream())
                        .noneMatch(other::isAt);
        return servers.entrySet().stream()
                .filter(each -> own.hasLeftBehind(each.getValue()) || (leads && unlisted.test(each.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The next steps after a reset: one server joins at a time. */
    public List<Advice> afterReset(String restored) {
        RancherServer server = server(restored).orElseThrow();
        if (server.awaitsStart() || !server.settings().active()) {
            return List.of(start(List.of(restored), "restart", AGAIN));
        }
        List<String> unready = repairs.evidence()
                .names(member -> !leftBehind(restored).contains(member.name())
                        && (repairs.evidence().conditionOf(member) != MemberCondition.SERVES || !member.votes()));
        if (!unready.isEmpty()) {
            return List.of(repairs.step(
                    Action.USE_OTHER_SYSTEM,
                    unready,
                    "wait until etcd serves on %s%s; if that takes more than a few minutes, read 'journalctl -u %s' there"
                            .formatted(hosts(unready), AGAIN, cluster.service().name())));
        }
        String next = leftBehind(restored).getFirst();
        Optional<StoredIdentity> old = server(next).orElseThrow().data();
        List<Advice> steps = new ArrayList<>(
                rejoin(next, Loss.of(old.isPresent() ? Loss.Kind.OWN_WRITES : Loss.Kind.NONE), Optional.of(restored)));
        long kept = server.data().map(StoredIdentity::revision).orElse(0L);
        if (old.filter(data -> data.revision() > kept).isPresent()) {
            steps.set(0, steps.getFirst().onlyIf(Precondition.Kind.RESET_ON_PURPOSE));
        }
        return steps;
    }

    /** The old member is removed last: until then, the member list shows the next diagnosis that this server is missing. */
    private List<Advice> rejoin(String name, Loss loss, Optional<String> through) {
        List<String> member = List.of(name);
        Optional<RancherServer> found = server(name);
        if (found.isEmpty() || through.isEmpty()) {
            return repairs.machines().reachFiles(member);
        }
        RancherServer server = found.get();
        if (server.settings().byRancher()) {
            return List.of(inRancher("replace the node " + node(name)).losing(loss));
        }
        List<Member> listed = server(through.get()).orElseThrow().listed();
        List<Advice> steps = new ArrayList<>();
        if (server.has("db/etcd/member")
                || listed.stream()
                        .filter(Member::started)
                        .anyMatch(old -> old.name().equals(server.name()))) {
            steps.add(repairs.step(
                            Action.REJOIN_K3S,
                            member,
                            hosts(member),
                            cluster.service().name(),
                            ShellCommand.quote(server.settings().dataDirectory().toString()))
                    .losing(loss));
        }
        joinSettings(server, through.get())
                .ifPresent(how -> steps.add(repairs.step(Action.CONFIGURE_K3S, member, hosts(member), how)));
        boolean isListed = listed.stream().anyMatch(server::isAt);
        if (!steps.isEmpty() || !server.settings().active() || !isListed) {
            steps.add(start(member, "restart", isListed ? "" : "; when it has joined, run recover again"));
        }
        if (isListed) {
            steps.add(repairs.step(Action.DELETE_K3S_NODE, member, ShellCommand.quote(node(name))));
        }
        return steps;
    }

    /** A host that is no server is taken for a load balancer. */
    private Optional<String> joinSettings(RancherServer server, String through) {
        List<String> missing = new ArrayList<>();
        boolean leadsThere = server.settings()
                .joinsAt()
                .filter(host -> servers.entrySet().stream()
                        .filter(each -> each.getValue().addresses().has(host))
                        .allMatch(each ->
                                server(through).orElseThrow().listed().stream().anyMatch(each.getValue()::isAt)
                                        && !each.getValue().equals(server)))
                .isPresent();
        if (!leadsThere) {
            String address = cluster.member(through).orElseThrow().address();
            missing.add("set server to https://%s:%d in %s; otherwise it cannot join, and may create a second cluster"
                    .formatted(
                            address.contains(":") ? "[" + address + "]" : address,
                            cluster.service().joinPort(),
                            server.settings().serverSetIn().isEmpty()
                                    ? server.settings().file()
                                    : places(server)));
        }
        if (!server.settings().hasToken()) {
            missing.add("set token in %s to the content of %s on %s"
                    .formatted(
                            server.settings().file(),
                            server(through).orElseThrow().settings().directory().resolve("token"),
                            hosts(List.of(through))));
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(String.join("; also ", missing));
    }

    private static String places(RancherServer server) {
        List<String> places = server.settings().serverSetIn();
        return String.join(" and ", places)
                + (places.stream().anyMatch(place -> place.startsWith("the unit"))
                        ? ", and run systemctl daemon-reload"
                        : "");
    }

    private Optional<String> serving() {
        return repairs.evidence().names(MemberCondition.SERVES).stream()
                .filter(servers::containsKey)
                .findFirst();
    }

    private Optional<RancherServer> server(String member) {
        return Optional.ofNullable(servers.get(member));
    }

    /** A member has the name of its node, and a random suffix. */
    private static String node(String member) {
        return member.replaceFirst("-[0-9a-f]{8}$", "");
    }

    private String hosts(List<String> members) {
        return members.stream()
                .map(name -> cluster.member(name).map(NodeSpec::sshHost).orElse(node(name)))
                .collect(Collectors.joining(", "));
    }

    /** As a word of {@code snapshot copy}. */
    private String location(String member, Path path) {
        NodeSpec node = cluster.member(member).orElseThrow();
        SshSpec ssh = cluster.sshTo(node);
        String host = node.sshHost().contains(":") ? "[" + node.sshHost() + "]" : node.sshHost();
        return Quoting.of(ssh.user().map(user -> user + "@").orElse("") + host
                + (ssh.port().isPresent() ? ":" + ssh.port().getAsInt() : "") + ":" + path);
    }
}
