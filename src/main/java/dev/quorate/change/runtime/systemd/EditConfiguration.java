package dev.quorate.change.runtime.systemd;

import dev.quorate.adoption.AdoptedUnit;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.step.host.WantedFile;
import dev.quorate.change.step.member.WriteNodeConfig;
import dev.quorate.cluster.definition.MemberSources;
import dev.quorate.cluster.node.EditScope;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationEdit;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.RenderedFile;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.DerivedOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives an adopted member the settings of the cluster file. Only the lines that must change are edited, in whichever file they are:
 * a configuration file, the unit, a drop-in or a script. The counterpart for Quorate's own files is {@link WriteNodeConfig}.
 */
public final class EditConfiguration extends InformedStep<MemberSources> {

    private final NodeLayout layout;
    private final EditScope scope;
    private List<String> notes = List.of();

    public EditConfiguration(NodeLayout layout, EditScope scope) {
        this.layout = layout;
        this.scope = scope;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(WriteNodeConfig.TITLE, layout.host().name());
    }

    @Override
    protected MemberSources find() throws InterruptedException {
        MemberSources sources = MemberSources.of(layout);
        Optional<RenderedFile> file =
                layout.configurationFile().filter(own -> !sources.named().contains(own.path()));
        return file.isPresent() ? sources.reading(file.get().path()) : sources;
    }

    @Override
    protected StepState judge(MemberSources found) throws InterruptedException {
        ConfigurationEdit edit;
        try {
            edit = edit(found);
        } catch (OperatorException e) {
            return StepState.blocked(
                    e.failure().what(),
                    Hint.fix("correct the file, or move it away so that Quorate writes a new file")
                            .thenRepeat());
        }
        if (!edit.failed().isEmpty()) {
            return StepState.blocked(
                    "Quorate cannot safely edit the configuration of " + layout.name(),
                    Hint.fix("edit the configuration manually (%s)".formatted(String.join("; ", edit.failed())))
                            .thenRepeat());
        }
        return found.judge(edit.texts());
    }

    @Override
    protected void change(MemberSources found) throws InterruptedException {
        notes = found.write(edit(found).texts());
    }

    @Override
    public List<String> details() {
        return notes;
    }

    @Override
    public List<String> notes() {
        return notes;
    }

    private ConfigurationEdit edit(MemberSources found) throws InterruptedException {
        MemberTexts texts = found.texts();
        Optional<RenderedFile> file = layout.configurationFile();
        if (scope == EditScope.EVERYTHING && found.usesAnotherFile()) {
            // EditUnit makes the unit use the new file.
            return new ConfigurationEdit(
                    file.map(own -> texts.with(own.path(), content(own))).orElse(texts), List.of());
        }
        if (file.isEmpty() || found.exists(file.get().path())) {
            return ConfigurationEdit.of(texts, wanted(texts));
        }
        boolean whole = !found.exists(layout.spec().service().file())
                || layout.spec().configuration().form() != Form.ENVIRONMENT;
        MemberTexts created = texts.with(file.get().path(), whole ? content(file.get()) : "");
        return ConfigurationEdit.of(created, wanted(created));
    }

    private String content(RenderedFile file) {
        return layout.joined() ? WantedFile.asJoined(file.content()) : file.content();
    }

    private ConfigurationEdit.Wanted wanted(MemberTexts texts) throws InterruptedException {
        FoundSettings found = texts.settings(Optional.empty());
        NodeSettings wanted = layout.node().settings();
        NodeSettings resolved =
                new AdoptedUnit(layout.spec().service(), texts.unit()).resolve(found.settings(), layout.host());
        Set<Setting> ignored = new HashSet<>();
        for (Setting setting : Setting.all()) {
            // etcd reads the options for bootstrapping only when it has no data.
            boolean unread = layout.joined() && DerivedOptions.isForBootstrap(setting);
            boolean samePath = !resolved.get(setting).equals(found.settings().get(setting))
                    && resolved.get(setting).equals(wanted.get(setting));
            if (unread || samePath || DerivedOptions.adjustsDiscovery(setting)) {
                ignored.add(setting);
            }
        }
        boolean keepsOptions = scope == EditScope.ESSENTIALS
                && found.refusals().isEmpty()
                && layout.node().isCalled(found.settings().get(Setting.NAME).orElse("default"));
        return new ConfigurationEdit.Wanted(
                wanted, layout.spec().etcd().version(), ignored, setting -> keepsOptions && isTuning(setting));
    }

    private static boolean isTuning(Setting setting) {
        return DerivedOptions.of(setting).isEmpty()
                && !List.of(Setting.FORCE_NEW_CLUSTER, Setting.WAL_DIR).contains(setting);
    }
}
