package dev.quorate.feature.admin.member;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.model.spec.ClusterSpec;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Names the command that also changes the host and the cluster file, where one of etcdctl changes only the member list.
 *
 * @param managed the cluster in use, if Quorate knows its hosts
 */
record WholeJob(Supplier<Optional<ClusterSpec>> managed) {

    Optional<String> ofAdding(String name) {
        String member = ShellCommand.quote(name);
        return managed.get()
                .flatMap(cluster -> cluster.member(name).isPresent()
                        ? advice(cluster, "To also rebuild and start the member,", "recover member " + member)
                        : advice(
                                cluster,
                                "To also install and start the member,",
                                "cluster grow " + member + "=ADDRESS"));
    }

    /** @param name is asked for only if the cluster is managed */
    Optional<String> ofRemoving(Supplier<Optional<String>> name) {
        return ofListed(
                name, "To also remove the member from its host and from the cluster file,", "cluster shrink %s");
    }

    Optional<String> ofMoving(Supplier<Optional<String>> name) {
        return ofListed(
                name, "To also change the member itself, edit its address in the cluster file. Then", "cluster up");
    }

    private Optional<String> ofListed(Supplier<Optional<String>> name, String goal, String command) {
        return managed.get()
                .flatMap(cluster -> name.get()
                        .flatMap(cluster::member)
                        .flatMap(member -> advice(cluster, goal, command.formatted(member.name()))));
    }

    private static Optional<String> advice(ClusterSpec cluster, String goal, String command) {
        return MemberOwner.of(cluster).refusal(command).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "This command changes only etcd's member list. %s run '%s' instead.".formatted(goal, command));
    }
}
