package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a member that the StatefulSet defines differently from the cluster file, or whose pod a plan could not stop and start.
 *
 * @param controls whether the plan may stop the pod or replace its data
 */
record CheckStatefulSet(Node node, int members, boolean controls) implements CheckStep {

    CheckStatefulSet(NodeLayout layout, boolean controls) {
        this(layout.node(), layout.spec().members().size(), controls);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check pod", node.host().name());
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        PodAccess access = PodAccess.of(node);
        StatefulSetDefinition definition = access.definition();
        Optional<StepState.Blocked> refusal = difference(definition.settings(access.name()));
        if (refusal.isEmpty() && controls) {
            refusal = refusalOfControl(access, definition);
        }
        return refusal.isPresent()
                ? refusal.get()
                : StepState.done("", controls ? warnings(access, definition) : List.of());
    }

    private Optional<StepState.Blocked> difference(NodeSettings live) {
        return Stream.of(Setting.NAME, Setting.INITIAL_ADVERTISE_PEER_URLS, Setting.DATA_DIR, Setting.WAL_DIR)
                .filter(setting -> !live.get(setting).equals(node.settings().get(setting)))
                .findFirst()
                .map(setting -> new StepState.Blocked(
                        "the StatefulSet has %s %s, but the cluster file has %s"
                                .formatted(
                                        setting.flag(),
                                        live.get(setting).orElse("unset"),
                                        node.settings().get(setting).orElse("none")),
                        "repeat 'cluster adopt' with --force"));
    }

    /** A StatefulSet that is scaled to zero is a stopped cluster. */
    private Optional<StepState.Blocked> refusalOfControl(PodAccess access, StatefulSetDefinition definition)
            throws InterruptedException {
        PodConditions conditions = new PodConditions(access, definition, members);
        if (definition.replicas() != 0 && definition.replicas() != members) {
            return Optional.of(conditions.wrongReplicas());
        }
        if (access.get().filter(pod -> pod.isUnschedulable() && !pod.isHeld()).isPresent()) {
            PodClaims claims = new PodClaims(access, definition);
            List<String> unbound = claims.unbound(Duration.ZERO);
            if (!unbound.isEmpty()) {
                Failure why = claims.withoutVolume(unbound).failure();
                return Optional.of(new StepState.Blocked(why.what(), why.next()));
            }
        }
        Optional<StepState.Blocked> refusal = conditions.refusalOfDeletion();
        return refusal.isPresent() ? refusal : PodPermissions.refusal(access, definition.replicas() == 0);
    }

    /** What concerns the whole StatefulSet is said for its first pod only. */
    private static List<String> warnings(PodAccess access, StatefulSetDefinition definition)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        if (access.get().filter(pod -> !definition.isTemplateOf(pod)).isPresent()) {
            warnings.add(
                    "the template has changed since this pod was created, and takes effect when the pod is restarted");
        }
        new SelinuxLevel(access, definition).risk().ifPresent(risk -> warnings.addFirst(risk.warning()));
        warnings.addAll(unreadable(access));
        if (access.position(definition) > 0) {
            return warnings;
        }
        warnings.addAll(gitOps(definition.json().get("metadata")));
        if (definition
                .json()
                .get("spec")
                .get("persistentVolumeClaimRetentionPolicy")
                .text("whenScaled")
                .equals("Delete")) {
            warnings.add(
                    "do not scale the StatefulSet down: its retention policy would delete the claims. Quorate does not scale it down");
        }
        if (RemovalHook.kind(definition) == RemovalHook.Kind.UNKNOWN) {
            warnings.add(
                    "the pods have a preStop hook that Quorate does not know; check that it does not remove the member from the cluster");
        }
        return warnings;
    }

    private static List<String> unreadable(PodAccess access) throws InterruptedException {
        List<String> warnings = new ArrayList<>();
        if (access.kubectl().tryList("resourcequotas").isEmpty()) {
            warnings.add("not checked: whether the quotas have room for all pods (you may not list ResourceQuotas)");
        }
        if (access.kubectl().tryList("services").isEmpty()) {
            warnings.add("not checked: whether a pod has its DNS name before it is ready (you may not list Services)");
        }
        return warnings;
    }

    static List<String> gitOps(PlainValue metadata) {
        List<String> warnings = new ArrayList<>();
        PlainValue labels = metadata.get("labels");
        String application = metadata.get("annotations")
                .text("argocd.argoproj.io/tracking-id")
                .replaceFirst(":.*", "");
        Stream.of(application, labels.text("argocd.argoproj.io/instance"))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .ifPresent(name -> warnings.add(
                        pause("Argo CD", ShellCommand.reads("argocd", "app", "set", name, "--sync-policy", "none"))));
        Map.of("helm", "helmrelease", "kustomize", "kustomization").forEach((controller, kind) -> {
            String prefix = controller + ".toolkit.fluxcd.io/";
            if (labels.has(prefix + "name")) {
                warnings.add(pause(
                        "Flux",
                        ShellCommand.reads(
                                "flux",
                                "suspend",
                                kind,
                                labels.text(prefix + "name"),
                                "--namespace",
                                labels.text(prefix + "namespace"))));
            }
        });
        return warnings;
    }

    private static String pause(String controller, ShellCommand command) {
        return "%s manages the StatefulSet, and may change it during this plan. To pause it, run: %s"
                .formatted(controller, command.line());
    }
}
