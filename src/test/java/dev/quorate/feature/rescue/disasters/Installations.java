package dev.quorate.feature.rescue.disasters;

import dev.quorate.cluster.advice.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Rule 8: advice leaves the programs, settings, certificates and processes of other members alone, and a start changes none at all. */
record Installations(Lab lab, Map<String, Installation> members) {

    /** These say that they restart or replace all members. */
    private static final Set<Action> WHOLE_CLUSTER =
            Set.of(Action.CONTINUE_RECOVERY, Action.ABORT_RECOVERY, Action.UPGRADE);

    /** @param process see {@link Site#process}; empty if none runs */
    private record Installation(Map<Path, String> files, String process) {}

    static Installations of(Lab lab) throws IOException, InterruptedException {
        Map<String, Installation> members = new TreeMap<>();
        for (String member :
                lab.scenario().change().isPresent() ? lab.scenario().members() : List.<String>of()) {
            Path root = lab.site().root(member);
            String process = lab.site().runs(member) ? lab.site().process(member) : "";
            members.put(member, new Installation(stamps(filesIn(root, lab.site().installed())), process));
        }
        return new Installations(lab, members);
    }

    static List<Path> filesIn(Path root, List<String> places) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path top : places.stream().map(root::resolve).filter(Files::exists).toList()) {
            try (Stream<Path> tree = Files.walk(top)) {
                tree.filter(Files::isRegularFile).forEach(files::add);
            }
        }
        return files;
    }

    private static Map<Path, String> stamps(List<Path> files) throws IOException {
        Map<Path, String> stamps = new TreeMap<>();
        for (Path file : files) {
            stamps.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
        }
        return stamps;
    }

    /** A shrink revokes the certificates of the member that leaves, on the hosts of the others. */
    private static Map<Path, String> kept(Installation installation, Report.Step step) {
        Map<Path, String> files = new TreeMap<>(installation.files);
        if (step.action() == Action.SHRINK_CLUSTER) {
            files.keySet().removeIf(file -> file.toString().endsWith(".crl"));
        }
        return files;
    }

    void requireKeptBy(Report.Step step) throws IOException, InterruptedException {
        if (step.hasSideEffects() || step.action().replacesAllData() || WHOLE_CLUSTER.contains(step.action())) {
            return;
        }
        Map<String, Installation> now = of(lab).members;
        members.forEach((member, before) -> {
            if (step.action() != Action.START_MEMBERS && step.members().contains(member)) {
                return;
            }
            Installation after = now.get(member);
            Rules.require(
                    8,
                    kept(before, step).equals(kept(after, step)),
                    "'%s' has changed the files of %s".formatted(step.command(), member));
            Rules.require(
                    8,
                    before.process.isEmpty() || before.process.equals(after.process),
                    "'%s' has restarted or stopped %s".formatted(step.command(), member));
        });
    }
}
