package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.member.QuorumPolicy;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Confirmation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.session.Connections;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeTimeouts;
import dev.quorate.session.health.RaftMembership;
import java.util.Optional;

/**
 * Shows the operator how a membership change affects the quorum, and asks for confirmation at a terminal. Scripts get the
 * behaviour of etcdctl and the checks of etcd itself, plus the checks here that etcd lacks.
 */
record VoteGuard(Connections connections) {

    /**
     * Checks the quorum, because a new voter counts from the moment it is added, whether it ever starts or not.
     *
     * @param atPrompt whether to ask also if the cluster keeps its quorum, but could no longer lose a member
     */
    void beforeAdding(Invocation invocation, String name, boolean learner, PeerUrls urls, boolean atPrompt)
            throws InterruptedException {
        Optional<ClusterState> state = probed();
        state.ifPresent(seen -> refuseTaken(urls, seen, 0));
        if (state.isEmpty() || learner || !invocation.interactive()) {
            return;
        }
        Quorum now = state.get().votes();
        Quorum after = QuorumPolicy.mayJoin(state.get(), false).votes();
        String consequence = "Until " + name + " has started, " + counted(after);
        String safer = " To avoid this, use --learner.";
        if (!now.survives(after)) {
            new Confirmation(invocation)
                    .atTerminal(
                            new Risk.Loss(consequence + " It will not accept writes during that time." + safer, name));
        } else if (atPrompt && now.tolerance() > 0 && after.tolerance() == 0) {
            new Confirmation(invocation).atTerminal(new Risk.Disruption(consequence + safer));
        } else {
            invocation.note(consequence);
        }
    }

    /**
     * Checks the quorum, because a member that cannot be reached at its new URL is lost to the others. Changes that etcd
     * would accept although they harm other members or the votes are rejected, also in scripts.
     */
    void beforeUpdating(Invocation invocation, long id, PeerUrls urls) throws InterruptedException {
        Optional<ClusterState> state = probed();
        Optional<MemberState> moving = member(state, id);
        if (state.isEmpty() || moving.isEmpty()) {
            return;
        }
        refuseTaken(urls, state.get(), id);
        refuseForgottenLearner(moving.get(), state.get());
        if (!invocation.interactive()
                || urls.list().equals(moving.get().member().peerUrls())) {
            return;
        }
        Quorum after = QuorumPolicy.mayStop(state.get(), moving.get().name()).votes();
        String consequence = "The other members will connect to %s at %s. Until it responds at that address, %s"
                .formatted(moving.get().name(), String.join(",", urls.list()), counted(after));
        new Confirmation(invocation)
                .atTerminal(new Risk.Loss(consequence, moving.get().name()));
    }

    private static void refuseForgottenLearner(MemberState moving, ClusterState state) {
        if (moving.votes() || !LearnerPromotion.possibleIn(state)) {
            return;
        }
        String name = moving.name();
        String promotes = state.versions().isEmpty()
                ? "no member reported its version; etcd before 3.5.31 and 3.6.12 promotes a learner when its"
                        + " URLs change"
                : "this version of etcd promotes a learner when its URLs change (fixed in 3.5.31 and 3.6.12)";
        throw OperatorException.of(
                ExitCode.BAD_FEATURE,
                name + " is a learner, and " + promotes + "; nothing was changed",
                "remove the learner and add it again with the new URL: member remove " + name
                        + ", then member add NAME --learner");
    }

    /**
     * Rejects URLs that another member has. etcd only compares their text, and so accepts {@code http} and {@code https}
     * with the same port.
     */
    static void refuseTaken(PeerUrls urls, ClusterState state, long id) {
        for (MemberState other : state.members()) {
            Optional<String> taken =
                    urls.sharedWith(other.member()).filter(url -> other.member().id() != id);
            if (taken.isPresent()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s is already the peer URL of %s; nothing was changed".formatted(taken.get(), other.name()),
                        "to see the peer URLs of all members, run: member list");
            }
        }
    }

    /**
     * Shows the votes that remain, and returns the client to send the removal with. That is one of a member that stays, if
     * there is a choice: a member that removes itself may stop before it answers.
     */
    EtcdClient beforeRemoving(Invocation invocation, long id) throws InterruptedException {
        EtcdClient client = connections.client();
        Optional<ClusterState> state = probedIfUseful(invocation);
        Optional<MemberState> leaving = member(state, id);
        if (state.isEmpty() || leaving.isEmpty()) {
            return client;
        }
        if (invocation.interactive()) {
            confirmRemoval(invocation, leaving.get(), state.get());
            requireNoWorse(leaving.get(), state.get());
        }
        return state.get().members().stream()
                .filter(other -> other.member().id() != id && other.votes() && other.healthy())
                .flatMap(other -> other.endpoint().stream())
                .filter(client.endpoints()::contains)
                .findFirst()
                .map(client::at)
                .orElse(client);
    }

    /** The question may have been open for a long time. */
    private void requireNoWorse(MemberState leaving, ClusterState shown) throws InterruptedException {
        long id = leaving.member().id();
        if (!QuorumPolicy.mayLeave(shown, id).allowed()) {
            return;
        }
        Optional<QuorumPolicy.Decision> now = probed().map(state -> QuorumPolicy.mayLeave(state, id));
        if (now.isPresent() && !now.get().allowed()) {
            throw now.get().refusal().failure();
        }
    }

    /**
     * Checks the quorum, also in scripts, because etcd promotes a learner that has died if its log is still recent. As for a removal,
     * the operator can insist by typing the name, or with {@code --yes}.
     */
    void beforePromoting(Invocation invocation, MemberState learner, ClusterState state) {
        if (QuorumPolicy.takesPart(learner, state)) {
            return;
        }
        QuorumPolicy.Decision promotion =
                QuorumPolicy.mayPromote(state, learner.member().id());
        String consequence = "%s is not responding, but will count toward the quorum. After its promotion, %s"
                .formatted(learner.name(), counted(promotion.votes()));
        if (promotion.allowed()) {
            invocation.note("warning: " + consequence);
        } else if (invocation.interactive() || invocation.assumeYes() || invocation.dryRun()) {
            new Confirmation(invocation).of(new Risk.Loss(consequence, learner.name()));
        } else {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s is not responding, and %s; nothing was changed".formatted(learner.name(), promotion.reason()),
                    "start the learner and run this command again; to promote it anyway, add --yes");
        }
    }

    /** A script with one endpoint talks only to that, as with etcdctl. */
    private Optional<ClusterState> probedIfUseful(Invocation invocation) throws InterruptedException {
        return invocation.interactive() || connections.client().endpoints().size() > 1 ? probed() : Optional.empty();
    }

    private static void confirmRemoval(Invocation invocation, MemberState leaving, ClusterState state)
            throws InterruptedException {
        Quorum after = QuorumPolicy.mayLeave(state, leaving.member().id()).votes();
        if (after.voters() == 0) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot remove " + leaving.name() + " because it is the only voting member; nothing was changed",
                    "add another member first; to give up the whole cluster, stop this member instead");
        }
        String name =
                leaving.member().sharesName(state.listed()) ? leaving.member().hexId() : leaving.name();
        String consequence = name + " will be permanently removed from the cluster. Afterwards, " + counted(after);
        new Confirmation(invocation).atTerminal(new Risk.Loss(consequence, name));
    }

    private static Optional<MemberState> member(Optional<ClusterState> state, long id) {
        return state.stream()
                .flatMap(seen -> seen.members().stream())
                .filter(member -> member.member().id() == id)
                .findFirst();
    }

    private static String counted(Quorum votes) {
        String meaning = !votes.present()
                ? "the cluster will have NO QUORUM"
                : votes.tolerance() == 0
                        ? "another failure would stop the cluster"
                        : "the cluster can tolerate " + votes.tolerance()
                                + (votes.tolerance() == 1 ? " failure" : " failures");
        return "%d of %d voting members will be healthy (%d needed), so %s."
                .formatted(votes.healthy(), votes.voters(), votes.needed(), meaning);
    }

    Optional<ClusterState> probed() throws InterruptedException {
        if (ClusterProbe.probe(connections.client(), ProbeTimeouts.LONG) instanceof ClusterState state
                && state.refusal().isEmpty()) {
            return Optional.of(RaftMembership.addTo(state, connections.client(), RunningCluster.PROBE_TIMEOUT));
        }
        return Optional.empty();
    }
}
