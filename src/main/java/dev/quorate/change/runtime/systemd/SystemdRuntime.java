package dev.quorate.change.runtime.systemd;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.runtime.ForceFlag;
import dev.quorate.change.runtime.InstalledRuntime;
import dev.quorate.change.runtime.SshSite;
import dev.quorate.change.step.host.CheckOtherEtcd;
import dev.quorate.change.step.host.ContentComparison;
import dev.quorate.change.step.host.OwnContent;
import dev.quorate.change.step.member.AdoptedFileGuard;
import dev.quorate.cluster.advice.AdviceTarget;
import dev.quorate.cluster.definition.MemberSources;
import dev.quorate.cluster.node.DataOwner;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.ForcedStart;
import dev.quorate.cluster.node.HostInstallation;
import dev.quorate.cluster.node.MachineAdvice;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunReports;
import dev.quorate.cluster.node.ServiceUnit;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Members as systemd units. The files of an adopted member are edited; all others are written as a whole. */
public final class SystemdRuntime extends InstalledRuntime {

    private static final ShellScript DISABLE = ShellScript.file("disable-service", "disable the unit");
    private static final ShellScript OWNER = ShellScript.file("data-owner", "find the owner of the data");

    @Override
    public ServiceSpec.Manager manager() {
        return ServiceSpec.Manager.SYSTEMD;
    }

    @Override
    public MemberOwner owner() {
        return MemberOwner.none("systemd unit", Map.of());
    }

    @Override
    public MachineAdvice advice(ClusterSpec cluster, AdviceTarget target, RunReports reports) {
        return new SystemdAdvice(target, cluster);
    }

    @Override
    public MemberSite site() {
        return new SshSite();
    }

    @Override
    public HostInstallation installation() {
        return new UnitInstallation();
    }

    @Override
    public Optional<ScriptSupport> scriptSupport(NodeLayout layout, Path directory) {
        return Optional.of(new ScriptSupport(List.of(), "", "", layout.node().service()));
    }

    @Override
    public Optional<Step> checkOtherEtcd(NodeLayout layout) {
        return Optional.of(new CheckOtherEtcd(layout, Set.of()));
    }

    @Override
    public List<String> disabling(Node node) {
        return List.of("disable " + node.service());
    }

    @Override
    public void disable(Node node) throws InterruptedException {
        node.run(DISABLE.changes(node.service())).orThrow();
    }

    @Override
    public boolean startsAtBoot(Node node) throws InterruptedException {
        return node.run(ShellCommand.reads("systemctl", "is-enabled", "--", node.service()))
                .text()
                .startsWith("enabled");
    }

    @Override
    public boolean takesDropIns() {
        return true;
    }

    @Override
    public Optional<MemberTexts> texts(NodeLayout layout) throws InterruptedException {
        return Optional.of(MemberSources.of(layout))
                .filter(found -> found.exists(layout.spec().service().file()))
                .map(MemberSources::texts);
    }

    @Override
    public SettingRisks risks(NodeLayout layout) throws InterruptedException {
        return ForceFlag.in(layout, layout.node().service());
    }

    @Override
    public Optional<Step> writeConfiguration(NodeLayout layout, String mark, EditScope scope) {
        return layout.adopted()
                ? Optional.of(AdoptedFileGuard.around(new EditConfiguration(layout, scope), layout))
                : super.writeConfiguration(layout, mark, scope);
    }

    @Override
    public Optional<Step> writeService(NodeLayout layout, EditScope scope) {
        if (layout.adopted()) {
            return Optional.of(AdoptedFileGuard.around(new EditUnit(layout, scope), layout));
        }
        ContentComparison meaning =
                new OwnContent(layout, Optional.of(layout.unit().rendered()));
        return Optional.of(AdoptedFileGuard.around(
                new WriteUnit(layout.host(), layout.unit(), layout.joined(), meaning).within(scope), layout));
    }

    @Override
    public Optional<RenderedFile> render(ServiceUnit unit) {
        return Optional.of(new GeneratedUnit(unit.service(), unit.environmentFile(), unit.command()).rendered());
    }

    /** The unit of an adopted member may have {@code DynamicUser=}, or another user than it had at the adoption. */
    @Override
    public DataOwner dataOwner(Node node) throws InterruptedException {
        String[] found = node.adopted()
                ? node.output(OWNER.reads(node.service(), node.dataDirectory()))
                        .strip()
                        .split("[ :]", 3)
                : new String[0];
        return found.length < 3
                ? super.dataOwner(node)
                : new DataOwner(Optional.of(new FileAccess.Owner(found[1], found[2])), found[0].equals("dynamic"));
    }

    @Override
    public Optional<ForcedStart> forcedStart(Node node) {
        return Optional.of(new ForcedUnitStart(node));
    }
}
