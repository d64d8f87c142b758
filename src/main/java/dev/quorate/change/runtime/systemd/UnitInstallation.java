package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.schedule.RemoveSchedule;
import dev.quorate.change.step.host.RemoveUser;
import dev.quorate.change.step.host.UnlessAllocated;
import dev.quorate.change.step.member.RemoveStartGuard;
import dev.quorate.cluster.definition.MemberSources;
import dev.quorate.cluster.node.HostInstallation;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.cluster.node.WorkingDirectory;
import dev.quorate.cluster.restart.SystemdReload;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** A unit, an account and files among those of the host's other services. */
record UnitInstallation() implements HostInstallation {

    private static final ShellScript FIND = ShellScript.file("other-users", "find other users of the files");

    private static final List<Path> COMMON_CONFIGURATIONS = Stream.of(
                    "/etc/etcd/etcd.conf",
                    "/etc/etcd/etcd.yaml",
                    "/etc/etcd/etcd.conf.yml",
                    "/etc/etcd.conf",
                    "/etc/default/etcd",
                    "/etc/sysconfig/etcd")
            .map(Path::of)
            .toList();

    @Override
    public boolean installsOnHosts() {
        return true;
    }

    @Override
    public Optional<Step> createAccount(NodeLayout layout) {
        return Optional.of(UnlessAllocated.account(layout));
    }

    @Override
    public Optional<Step> removeAccount(NodeLayout layout) {
        return Optional.of(new RemoveUser(layout.node(), layout.spec().service().account(), layout.places()));
    }

    @Override
    public List<Function<NodeLayout, Step>> removeService() {
        return List.of(
                layout -> new RemoveSchedule(new ScheduleLayout(layout)),
                layout -> layout.adopted()
                        ? new DisableService(layout.node())
                        : new RemoveService(layout.host(), layout.spec().service()),
                layout -> new RemoveStartGuard(layout.node()));
    }

    @Override
    public void reload(Node node) throws InterruptedException {
        SystemdReload.on(node);
    }

    @Override
    public List<Step> riskyEdits(NodeLayout layout, String mark) {
        return layout.adopted()
                ? layout.runtime().settings().join(layout, mark).stream()
                        .flatMap(edit -> edit.step().apply(layout).stream())
                        .toList()
                : List.of();
    }

    @Override
    public Set<Path> otherSources(NodeLayout layout) throws InterruptedException {
        return layout.adopted() ? MemberSources.of(layout).texts().texts().keySet() : Set.of();
    }

    @Override
    public List<Path> commonConfigurations() {
        return COMMON_CONFIGURATIONS;
    }

    @Override
    public List<UnitHook> hooks(Node node) throws InterruptedException {
        return node.adopted() ? UnitHook.of(node) : List.of();
    }

    @Override
    public OtherUsers otherUsers(Node node, List<Path> paths) throws InterruptedException {
        Object[] arguments =
                Stream.concat(Stream.of(node.service()), paths.stream()).toArray();
        return new OtherUsers(node.output(FIND.reads(arguments))
                .lines()
                .distinct()
                .map(line -> line.split(" ", 3))
                .map(words ->
                        new OtherUsers.Use(paths.get(Integer.parseInt(words[0])), words[2], words[1].equals("etcd")))
                .toList());
    }

    @Override
    public Optional<StepState.Blocked> refusalOfSharedData(Node node) throws InterruptedException {
        List<Path> entries = node.files().list(node.dataDirectory()).stream()
                .filter(MemberStorage::isState)
                .map(node.dataDirectory()::resolve)
                .filter(entry -> !entry.equals(node.data()))
                .toList();
        return OtherUsers.of(node, entries)
                .refusal(Hint.fix("stop the other etcd, move its data out of " + node.dataDirectory()
                                + ", and start it with the new path")
                        .plus("; then ", Hint.AGAIN));
    }

    @Override
    public Optional<Path> workingDirectory(Host host, String unit) throws InterruptedException {
        return WorkingDirectory.of(host, unit);
    }

    @Override
    public List<Object> startQueries(Node node, boolean installed) {
        return installed
                ? List.of("working-directory", node.service(), "loadable", node.service())
                : List.of("job", node.service());
    }
}
