package dev.quorate.cluster.node;

import dev.quorate.adapter.remote.Host;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The services, accounts and files that Quorate puts on hosts for members. The defaults are for members that their owner installs. */
public interface HostInstallation {

    HostInstallation BY_OWNER = new HostInstallation() {};

    /** Whether it is beside those of other services, where Quorate may also find it installed by somebody else. */
    default boolean installsOnHosts() {
        return false;
    }

    default Optional<Step> createAccount(NodeLayout layout) {
        return Optional.empty();
    }

    default Optional<Step> removeAccount(NodeLayout layout) {
        return Optional.empty();
    }

    /** Each makes a step that removes a part of what starts a stopped member. */
    default List<Function<NodeLayout, Step>> removeService() {
        return List.of();
    }

    /** Makes a change of the service file take effect at the next start. */
    default void reload(Node node) throws InterruptedException {}

    /** The edits for {@link SettingsEdits#join} that can fail, unlike writing a whole file, and are inspected in advance. */
    default List<Step> riskyEdits(NodeLayout layout, String mark) {
        return List.of();
    }

    /** The files that configure the member besides those in the cluster file. */
    default Set<Path> otherSources(NodeLayout layout) throws InterruptedException {
        return Set.of();
    }

    /** The files by which packages configure a service named etcd. */
    default List<Path> commonConfigurations() {
        return List.of();
    }

    /** The harmful commands that its owner has put around the start or the stop of {@code node}. */
    default List<UnitHook> hooks(Node node) throws InterruptedException {
        return List.of();
    }

    /** The other services that use {@code paths} or anything below them. */
    default OtherUsers otherUsers(Node node, List<Path> paths) throws InterruptedException {
        return new OtherUsers(List.of());
    }

    /** Refuses to move or delete the data directory of {@code node} if another etcd uses a directory inside it. */
    default Optional<StepState.Blocked> refusalOfSharedData(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /** The directory against which the etcd of {@code unit} resolves relative paths, if it is known. */
    default Optional<Path> workingDirectory(Host host, String unit) throws InterruptedException {
        return Optional.empty();
    }

    /** Adds to {@link Isolation#startQueries} for the way in which it is started. */
    default List<Object> startQueries(Node node, boolean installed) {
        return List.of();
    }
}
