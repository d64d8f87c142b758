package dev.quorate.cluster.definition;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.files.AdoptedFile;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OtherUsers;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.DropIns;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.spec.ServiceSpec;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files on a host that decide how an adopted member is started: its unit, drop-ins, scripts and configuration files.
 *
 * @param texts if the unit is missing, they include the unit that a plan writes for it
 * @param charsets for each file that exists, the encoding that gives its bytes back
 * @param named the files that the unit and its scripts name, whether or not they exist
 */
public record MemberSources(NodeLayout layout, MemberTexts texts, Map<Path, Charset> charsets, Set<Path> named) {

    private static final ShellScript LIST = ShellScript.file("list-unit-files", "list the files of the unit");
    private static final ShellScript READ = ShellScript.file("read-text", "read a file");

    /** The exit status of {@link #READ} if there is no such text file. */
    private static final int NO_TEXT = 66;

    public static MemberSources of(NodeLayout layout) throws InterruptedException {
        ServiceSpec service = layout.spec().service();
        Host host = layout.host();
        ShellCommand list = LIST.reads(service.unit(), service.additions());
        host.survey(List.of(
                () -> host.run(list),
                () -> read(host, service.file()),
                () -> read(host, layout.node().configuration().file())));
        List<String> listed = host.run(list).orThrow().lines();
        List<Path> unitFiles = new ArrayList<>(List.of(service.file()));
        unitFiles.addAll(dropIns(listed.subList(1, listed.size())));
        var name = new UnitName(service.name(), Optional.of(listed.getFirst()));
        MemberSources sources = new MemberSources(
                        layout, new MemberTexts(name, unitFiles, Map.of()), Map.of(), Set.of())
                .readingAll(unitFiles);
        if (sources.texts.text(service.file()).isEmpty()) {
            Map<Path, Charset> others = new LinkedHashMap<>(sources.charsets);
            others.remove(service.file());
            String own = layout.unit().rendered().content();
            sources = new MemberSources(layout, sources.texts.with(service.file(), own), others, Set.of());
        }
        return sources.withNamedFiles();
    }

    /** In the order of their names. Quorate's own drop-in and those for all services of the host are excluded. */
    private static List<Path> dropIns(List<String> paths) {
        Map<String, Path> byName = new TreeMap<>();
        paths.stream()
                .filter(path -> path.contains(".service.d/") && !DropIns.isOwn(path))
                .forEach(path -> byName.putIfAbsent(path.substring(path.lastIndexOf('/')), Path.of(path)));
        return List.copyOf(byName.values());
    }

    /** Reads the files that the known ones name, until none is new. */
    private MemberSources withNamedFiles() throws InterruptedException {
        Set<Path> all = new LinkedHashSet<>(named);
        try {
            texts.settings(Optional.empty(), all::add);
        } catch (OperatorException e) {
            // A file that is not read yet may supply what is missing. If none does, the step that uses the texts
            // reports it.
        }
        List<Path> unread = all.stream().filter(file -> !named.contains(file)).toList();
        return unread.isEmpty()
                ? this
                : new MemberSources(layout, texts, charsets, all)
                        .readingAll(unread)
                        .withNamedFiles();
    }

    private MemberSources readingAll(List<Path> files) throws InterruptedException {
        layout.host().survey(files, file -> read(layout.host(), file));
        MemberSources more = this;
        for (Path file : files) {
            more = more.reading(file);
        }
        return more;
    }

    private static CommandResult read(Host host, Path file) throws InterruptedException {
        return host.run(READ.reads(file).called("read " + file));
    }

    /** These sources with {@code file}, if it is a text file on the host. */
    public MemberSources reading(Path file) throws InterruptedException {
        CommandResult result = read(layout.host(), file);
        if (result.status() == NO_TEXT) {
            return this;
        }
        byte[] bytes = result.orThrow().output();
        boolean utf8 = Arrays.equals(result.text().getBytes(StandardCharsets.UTF_8), bytes);
        Charset charset = utf8 ? StandardCharsets.UTF_8 : StandardCharsets.ISO_8859_1;
        Map<Path, Charset> all = new LinkedHashMap<>(charsets);
        all.put(file, charset);
        return new MemberSources(layout, texts.with(file, new String(bytes, charset)), all, named);
    }

    public boolean exists(Path file) {
        return charsets.containsKey(file);
    }

    private List<Path> changed(MemberTexts edited) {
        return edited.texts().keySet().stream()
                .filter(file -> !edited.text(file).equals(texts.text(file)))
                .toList();
    }

    /** What it takes to turn the files into {@code edited}. A file that another etcd reads too is not changed. */
    public StepState judge(MemberTexts edited) throws InterruptedException {
        List<Path> files = changed(edited);
        if (files.isEmpty()) {
            return StepState.done();
        }
        for (Path file : files) {
            if (new HostQueries(layout.host()).isReadOnly(file)) {
                return refusalOfReadOnly(file, edited);
            }
        }
        OtherUsers others =
                OtherUsers.of(layout.node(), files.stream().filter(this::exists).toList());
        List<Change> changes = new ArrayList<>();
        for (Path file : files) {
            changes.addAll(
                    exists(file)
                            ? new AdoptedFile(layout.host(), file).edit(texts.text(file), edited.text(file))
                            : TextDifference.of("", edited.text(file)));
        }
        changes.addAll(others.remarks());
        Path first = files.getFirst();
        return others.refusal(Hint.fix("give each etcd its own file").thenRepeat())
                .map(StepState.class::cast)
                .orElse(StepState.needed(first + (exists(first) ? " differs" : " is missing"), changes));
    }

    private StepState refusalOfReadOnly(Path file, MemberTexts edited) {
        NodeSettings before = texts.settings(Optional.empty()).settings();
        NodeSettings after = edited.settings(Optional.empty()).settings();
        String edits = Setting.all().stream()
                .filter(setting -> !before.get(setting).equals(after.get(setting)))
                .map(setting -> after.get(setting)
                        .map(value -> "set " + setting + " to " + value)
                        .orElse("remove " + setting))
                .collect(Collectors.joining(", "));
        return StepState.blocked(
                file + " must be edited, but its directory is read-only",
                "make the directory writable"
                        + (edits.isEmpty() ? "" : ", or use the tool that manages the file to " + edits));
    }

    /** Writes the files that differ in {@code edited}, and returns notes that say where their copies are. */
    public List<String> write(MemberTexts edited) throws InterruptedException {
        Host host = layout.host();
        List<String> notes = new ArrayList<>();
        for (Path file : changed(edited)) {
            byte[] content = edited.text(file).getBytes(charsets.getOrDefault(file, StandardCharsets.UTF_8));
            if (exists(file)) {
                notes.add(new AdoptedFile(host, file).write(content));
            } else {
                host.files()
                        .write(file, content, layout.node().configurationFile().access());
            }
        }
        return notes;
    }

    /** Whether the cluster file names another form of configuration, or another file, than the unit uses. */
    public boolean usesAnotherFile() {
        boolean isYaml = texts.settings(Optional.empty()).form() == ConfigurationForm.YAML_FILE;
        boolean wantsYaml = layout.node().configuration().form() == ConfigurationForm.YAML_FILE;
        return isYaml != wantsYaml
                || layout.configurationFile()
                        .filter(file -> !named.contains(file.path()))
                        .isPresent();
    }
}
