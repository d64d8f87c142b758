package dev.quorate.change.runtime.container;

import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.cluster.container.MemberContainer;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a member whose container is missing or is not the one in the cluster file, because a plan would work on the wrong data.
 *
 * @param controls whether the plan may stop the container or replace its data
 */
record CheckContainer(Node node, boolean controls) implements CheckStep {

    @Override
    public StepLabel label() {
        return new StepLabel("check container", node.host().name());
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        ContainerName id = ContainerRuntime.containerOf(node);
        Optional<MemberContainer> found = MemberContainer.on(node.host(), id);
        if (found.isEmpty()) {
            return MemberContainer.missing(id);
        }
        Optional<StepState.Blocked> refusal = controls ? found.get().limitation() : Optional.empty();
        return refusal.or(() -> difference(found.get()))
                .map(StepState.class::cast)
                .orElseGet(StepState::done);
    }

    private Optional<StepState.Blocked> difference(MemberContainer container) {
        Map<Setting, Optional<String>> there = new LinkedHashMap<>();
        Stream.of(Setting.NAME, Setting.INITIAL_ADVERTISE_PEER_URLS)
                .forEach(setting -> there.put(setting, container.settings().get(setting)));
        Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .forEach(setting ->
                        there.put(setting, container.directory(setting).map(Path::toString)));
        return there.entrySet().stream()
                .filter(setting -> !setting.getValue().equals(node.settings().get(setting.getKey())))
                .findFirst()
                .map(setting -> new StepState.Blocked(
                        "the container has %s %s, but the cluster file has %s"
                                .formatted(
                                        setting.getKey().flag(),
                                        setting.getValue().orElse("unset"),
                                        node.settings().get(setting.getKey()).orElse("none")),
                        "update the cluster file with 'cluster adopt NAME --hosts HOST --force'"));
    }
}
