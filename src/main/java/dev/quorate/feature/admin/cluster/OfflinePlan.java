package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.x509.CertificateRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.runtime.systemd.WriteUnit;
import dev.quorate.change.stages.CopyRevocationList;
import dev.quorate.change.step.certificate.DistributeCertificates;
import dev.quorate.change.step.certificate.IssueCertificates;
import dev.quorate.change.step.host.AdmitUsers;
import dev.quorate.change.step.host.ConfigureFirewall;
import dev.quorate.change.step.host.CreateUser;
import dev.quorate.change.step.host.ForArchitecture;
import dev.quorate.change.step.host.InstallBinaries;
import dev.quorate.change.step.host.InstallPackage;
import dev.quorate.change.step.host.PrepareDirectories;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.change.step.host.WriteProfile;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code cluster up} would do on empty hosts. The steps and their order are those of the real plan. They are not inspected,
 * so their changes come from the cluster file alone.
 */
record OfflinePlan(OperationContext cluster) {

    /** @throws OperatorException if {@code cluster up} would not create this cluster on hosts */
    PlanReport report() {
        MemberOwner.require(OwnerTask.CREATE, cluster.spec());
        if (!cluster.cluster().isNew()
                || cluster.clusterDirectory().isAdopted()
                || MemberRuntime.of(cluster.spec()).site().isLocal()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "--offline is only for a new cluster on SSH hosts, and " + cluster.name() + " is not one",
                    "run the command without --offline");
        }
        Plan plan = Plan.ofCommand("cluster up", new ClusterUp(PlanOptions.NONE).plan(cluster));
        List<StepOutcome> outcomes = plan.stages().stream()
                .<Step>flatMap(stage -> stage.steps().stream())
                .map(step -> step instanceof ForArchitecture any ? any.wrapped() : step)
                .map(step -> new StepOutcome(step, state(step), false, Optional.empty(), Duration.ZERO))
                .toList();
        return new PlanReport(plan, outcomes);
    }

    private StepState state(Step step) {
        Stream<Change> changes = step instanceof IssueCertificates issue
                ? certificates(issue).map(Change::of)
                : cluster.all().stream()
                        .filter(member -> member.name().equals(step.target()))
                        .flatMap(member -> changes(step, member));
        List<Change> all = changes.toList();
        boolean idle = step instanceof RestartMember || (step.unwrapped() instanceof WriteNodeConfig && all.isEmpty());
        return idle ? StepState.done() : StepState.needed("", all);
    }

    private Stream<Change> changes(Step step, NodeLayout member) {
        StartGuard guard = new StartGuard(member.node());
        return switch (step.unwrapped()) {
            case WriteNodeConfig _ -> member.configurationFile().stream().flatMap(OfflinePlan::file);
            case WriteUnit _ -> file(member.unit().rendered());
            case WriteProfile _ -> member.profileFile().stream().flatMap(OfflinePlan::file);
            case PreventEmptyStart _ ->
                Stream.concat(
                        Stream.of(Change.of("set initial-cluster-state to existing")),
                        file(new RenderedFile(guard.dropIn(), guard.text(), FileAccess.PUBLIC)));
            default -> items(step, member).map(Change::of);
        };
    }

    private Stream<String> items(Step step, NodeLayout member) {
        ClusterSpec spec = member.spec();
        return switch (step.unwrapped()) {
            case InstallBinaries binaries ->
                member.programs().stream()
                        .filter(path -> path.equals(spec.etcd().program()) == binaries.includesEtcd())
                        .map(path -> "%s %s (etcd %s)"
                                .formatted(
                                        path,
                                        member.programAccess(),
                                        spec.etcd().version()));
            case InstallPackage _ ->
                spec.etcd().source() instanceof EtcdSpec.Source.Package(List<String> names)
                        ? names.stream()
                        : Stream.empty();
            case CreateUser _ -> member.owner().stream().map(Object::toString);
            case AdmitUsers _ -> spec.profile().stream().flatMap(profile -> profile.users().stream());
            case PrepareDirectories _ -> member.directories().stream().map(Object::toString);
            case PrepareLogDirectory _ -> Stream.of(member.node().logDirectory().toString());
            case CopyRevocationList list -> Stream.of(list.path() + " " + FileAccess.PUBLIC);
            case DistributeCertificates _ ->
                member.certificates(cluster.pki().directory(), ClientSettings.authority(spec, cluster.pki())).stream()
                        .map(file -> file.target() + " " + file.access());
            case ConfigureFirewall _ ->
                member.firewallRules().stream()
                        .map(rule -> "allow port %d from %s".formatted(rule.port(), rule.source()));
            default -> Stream.empty();
        };
    }

    private static Stream<Change> file(RenderedFile file) {
        return Stream.concat(
                Stream.of(Change.file(file.path(), file.access().toString())),
                file.content().lines().map(Change::added));
    }

    private static Stream<String> certificates(IssueCertificates step) {
        Stream<String> authority = step.store().hasAuthority()
                ? Stream.of("use the CA in " + step.store().directory())
                : step.signer().made().stream()
                        .map(ca -> "CA certificate: %s, %s, %d days"
                                .formatted(
                                        ca.subject(),
                                        ca.keyType().word(),
                                        ca.validity().toDays()));
        return Stream.concat(authority, step.certificates().stream().map(OfflinePlan::certificate));
    }

    private static String certificate(CertificateRequest request) {
        String names = request.names().stream().map(name -> ", " + name).collect(Collectors.joining());
        String key = request.keyType().word() + ", " + request.validity().toDays() + " days";
        return request.profile().word() + " certificate " + request.name() + ": " + request.subject() + ", " + key
                + names;
    }
}
