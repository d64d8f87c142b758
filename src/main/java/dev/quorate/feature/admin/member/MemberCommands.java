package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.adapter.etcd.Membership;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.output.Compat;
import dev.quorate.session.Connections;
import dev.quorate.session.Reply;
import dev.quorate.session.Sessions;
import dev.quorate.session.view.HexIds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The commands {@code member …}. */
record MemberCommands(
        Sessions sessions,
        Connections connections,
        boolean asEtcdctl,
        ManualStart start,
        RemovedMember file,
        WholeJob whole)
        implements CommandGroup {

    private static final String GROUP = "Membership";

    /** How consistent the member list must be. */
    enum Consistency {
        /** Linearizable: confirmed by a quorum. */
        L,
        /** Serializable: from the member that responds, and possibly outdated. */
        S
    }

    private static final Flag<Consistency> CONSISTENCY = Flag.value(
            "consistency",
            ValueTypes.choice(Consistency.class),
            Consistency.L,
            "linearizable (l), or serializable (s), which works without a quorum");
    static final ValueType<String> MEMBER = ValueTypes.TEXT.named("member").completing(CompletionKind.MEMBER);
    private static final Argument<String> WHICH = Argument.required("member", MEMBER, "name or ID of the member");
    private static final Argument<String> NEW_NAME =
            Argument.required("memberName", ValueTypes.TEXT.named("name"), "name of the new member");
    private static final Flag<String> PEER_URLS =
            Flag.value("peer-urls", ValueTypes.ENDPOINTS.named("urls"), "", "comma-separated peer URLs of the member");
    private static final Flag<Boolean> LEARNER =
            Flag.bool("learner", "adds the member as a learner, which does not vote until it is promoted");

    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("member list", "Lists the members of the cluster")
                        .example("member list -w table")
                        .group(GROUP)
                        .answeredByMembers()
                        .flags(CONSISTENCY)
                        .runs(this::list),
                addCommand(),
                CommandSpec.named("member remove", "Removes a member permanently")
                        .example("member remove etcd3")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.DESTROYS)
                        .arguments(WHICH)
                        .runs(this::remove),
                CommandSpec.named("member update", "Changes the peer URLs of a member")
                        .example("member update etcd3 --peer-urls https://10.0.0.9:2380")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.DESTROYS)
                        .arguments(WHICH)
                        .flags(PEER_URLS)
                        .runs(this::update),
                CommandSpec.named("member promote", "Promotes a learner to a voting member")
                        .example("member promote etcd4")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .arguments(WHICH)
                        .runs(this::promote));
    }

    private CommandSpec addCommand() {
        return CommandSpec.named(
                        "member add", "Adds a member, which counts toward the quorum even before it has started")
                .example("member add etcd4 --peer-urls https://10.0.0.4:2380 --learner")
                .group(GROUP)
                .answeredByMembers()
                .effect(Effect.WRITES)
                .details("It is safer to add the member with --learner. A learner does not vote until you run"
                        + " 'member promote NAME'.")
                .arguments(NEW_NAME)
                .flags(PEER_URLS, LEARNER)
                .runs(this::add);
    }

    private void list(Invocation invocation) {
        boolean linearizable = invocation.get(CONSISTENCY) == Consistency.L;
        invocation.print(new MemberListView(membership().list(linearizable), invocation.hex()));
    }

    private void add(Invocation invocation) throws Exception {
        PeerUrls urls = PeerUrls.parse(invocation.get(PEER_URLS));
        boolean learner = invocation.get(LEARNER);
        tell(invocation, () -> whole.ofAdding(invocation.get(NEW_NAME)));
        new VoteGuard(connections)
                .beforeAdding(invocation, invocation.get(NEW_NAME), learner, urls, sessions.atPrompt());
        Compat release = asEtcdctl && learner ? releaseOfServers() : Compat.AUTO;
        var added = new MemberAddedView(
                connected().change(() -> membership().add(urls, learner)),
                invocation.get(NEW_NAME),
                invocation.get(PEER_URLS),
                release);
        invocation.print(HexIds.ofMembers(added, invocation.hex()));
        start.allow(invocation, urls);
    }

    /** Scripts expect the wording of the etcdctl that came with their etcd. */
    private Compat releaseOfServers() throws InterruptedException {
        List<Reply<EndpointStatus>> replies = connections.onEach(
                connections.client().endpoints(),
                VERSION_TIMEOUT,
                (client, at) -> client.maintenance().status(at));
        boolean newer = replies.stream()
                .flatMap(reply -> reply.value().flatMap(status -> EtcdVersion.parse(status.version())).stream())
                .anyMatch(version -> version.atLeast(new EtcdVersion(3, 6, 0)));
        return newer ? Compat.V3_6 : Compat.V3_5;
    }

    private void remove(Invocation invocation) throws InterruptedException {
        long target = new MemberFinder(connections).find(invocation.get(WHICH));
        tell(invocation, () -> whole.ofRemoving(nameOf(target)));
        Membership staying =
                new VoteGuard(connections).beforeRemoving(invocation, target).membership();
        MemberList left = connected().change(() -> staying.remove(target));
        invocation.print(HexIds.ofMembers(MembershipChangeView.removed(target, left), invocation.hex()));
        if (!invocation.dryRun()) {
            file.advice(left.members()).ifPresent(invocation::note);
        }
    }

    private void update(Invocation invocation) throws InterruptedException {
        PeerUrls urls = PeerUrls.parse(invocation.get(PEER_URLS));
        long target = new MemberFinder(connections).find(invocation.get(WHICH));
        tell(invocation, () -> whole.ofMoving(nameOf(target)));
        new VoteGuard(connections).beforeUpdating(invocation, target, urls);
        var updated = MembershipChangeView.updated(target, membership().update(target, urls));
        invocation.print(HexIds.ofMembers(updated, invocation.hex()));
    }

    private void promote(Invocation invocation) throws InterruptedException {
        long target = new MemberFinder(connections).find(invocation.get(WHICH));
        var promotion = new Promotion(connections, target, asEtcdctl);
        Membership leader = promotion.check(invocation).membership();
        var promoted = MembershipChangeView.promoted(target, leader.promote(target));
        invocation.print(HexIds.ofMembers(promoted, invocation.hex()));
        promotion.compare(invocation, () -> connected().change(() -> leader.remove(target)));
    }

    /** Begins the question to a person. Scripts get only what etcdctl prints. */
    private void tell(Invocation invocation, Supplier<Optional<String>> advice) {
        if (invocation.interactive() && !asEtcdctl) {
            advice.get().ifPresent(invocation::note);
        }
    }

    private Supplier<Optional<String>> nameOf(long id) {
        return () -> {
            List<Member> listed = membership().list(false).members();
            return listed.stream()
                    .filter(member -> member.id() == id && !member.sharesName(listed))
                    .map(Member::name)
                    .findFirst();
        };
    }

    private Membership membership() {
        return connections.client().membership();
    }

    private ConnectedMembers connected() {
        return new ConnectedMembers(Sleeper.real(), asEtcdctl ? Duration.ZERO : ConnectedMembers.LONGER_THAN_ETCD);
    }
}
