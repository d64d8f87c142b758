package dev.quorate.change.runtime;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.binary.InstalledEtcd;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.Isolation;
import dev.quorate.cluster.node.MemberDefinition;
import dev.quorate.cluster.node.MemberPrograms;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.TrialProgram;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.Optional;

/** What the runtimes have in common whose programs and configuration Quorate installs as ordinary files. */
public abstract class InstalledRuntime extends AbstractRuntime {

    @Override
    public Isolation isolation() {
        return new SharedHost();
    }

    @Override
    public Services services(Host host) {
        return host.services();
    }

    @Override
    public String starter(Node node) {
        return "systemd";
    }

    @Override
    public MemberPrograms programs(Node node) {
        return new InstalledPrograms(node);
    }

    @Override
    public MemberDefinition definition(NodeLayout layout) {
        return MemberDefinition.of(StepState.done());
    }

    @Override
    public Optional<Step> writeConfiguration(NodeLayout layout, String mark, EditScope scope) {
        return Optional.of(WriteNodeConfig.of(layout, mark));
    }

    @Override
    public TrialProgram trialProgram(TrialProgram onHost) {
        return onHost;
    }

    private record InstalledPrograms(Node node) implements MemberPrograms {

        @Override
        public Optional<EtcdVersion> version() throws InterruptedException {
            return EtcdProgram.versionAt(node.host(), node.program().etcd());
        }

        @Override
        public StepState judge(EtcdVersion version) {
            InstalledEtcd wanted = node.program();
            return version.equals(wanted.version())
                    ? StepState.done("etcd " + version + " at " + wanted.etcd())
                    : StepState.blocked(
                            "%s is etcd %s, not %s".formatted(wanted.etcd(), version, wanted.version()),
                            version.minor() > wanted.version().minor()
                                    ? "if the member was upgraded, set etcd.version to %s in the cluster file, and run 'cluster up --update-file'; do not install %s again if the newer version has run, because it may refuse the data"
                                            .formatted(version, wanted.version())
                                    : "install etcd " + wanted.version() + " at that path");
        }

        @Override
        public Path directory() {
            return node.program().etcd().resolveSibling("");
        }

        @Override
        public Path provide(String program, Path free) {
            return directory();
        }
    }
}
