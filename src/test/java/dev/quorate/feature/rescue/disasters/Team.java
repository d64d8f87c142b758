package dev.quorate.feature.rescue.disasters;

import dev.quorate.Program;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Those who work on a cluster in turn, each with a state directory of their own. Members that are processes live in the cluster directory, so
 * the state of whoever has the turn is moved to that place. They share the snapshots, and get anything else only if a hint asks for it.
 */
final class Team implements Lab.Hints {

    enum Person {
        BUILDER,
        /** Has joined right after the cluster was built. */
        COLLEAGUE,
        /** Has an empty state directory at each turn. */
        JOB
    }

    private static final String UPDATE = "cluster adopt lab --update";

    private final Lab lab;
    private final Path state;
    private final ClusterDirectory cluster;
    private Person present = Person.BUILDER;
    private int jobs;

    Team(Lab built) throws IOException, InterruptedException {
        this.lab = built.with(built.scenario(), this);
        this.state = lab.home().resolve("quorate");
        this.cluster = Lab.clusterIn(lab.home());
        handOver(Person.COLLEAGUE);
        switchTo(Person.BUILDER);
    }

    /** A job joins with the committed file, which is the one that was applied last. */
    void beginChange(Person next) throws IOException, InterruptedException {
        if (next == Person.JOB) {
            Path committed = Files.writeString(lab.home().resolve("committed.yaml"), Files.readString(cluster.file()));
            switchTo(next);
            require("cluster up --file %s --yes".formatted(committed));
            require("use lab");
        } else if (next != present) {
            switchTo(next);
            updateCopy();
        }
    }

    /** A copy is left as stale as it is. */
    void handOver(Person next) throws IOException, InterruptedException {
        KnownCluster found = lab.known();
        switchTo(next);
        if (Files.exists(cluster.file())) {
            return;
        }
        if (lab.site() instanceof SandboxSite) {
            Colleague.join(lab, found);
        } else {
            require("cluster adopt lab --yes " + lab.site().adoptionFlags());
        }
        require("use lab");
    }

    void updateCopy() throws InterruptedException {
        require(UPDATE);
    }

    private void require(String line) throws InterruptedException {
        Program.Result result = lab.type(line);
        Rules.require(7, result.status() == 0, "'%s' has failed: %s".formatted(line, result.errorText()));
    }

    private void switchTo(Person next) throws IOException {
        lab.transcript().add("it is the turn of the " + next.name().toLowerCase(Locale.ROOT));
        move(state, shelf(present));
        jobs++;
        present = next;
        move(shelf(next), state);
        Colleague.setCertificatesOfApplications(lab.home(), buildersPki());
    }

    private Path shelf(Person person) {
        return lab.home().resolve(person == Person.JOB ? "job-" + jobs : person.name());
    }

    private Path buildersPki() {
        return present == Person.BUILDER
                ? cluster.pki()
                : shelf(Person.BUILDER).resolve(state.relativize(cluster.pki()));
    }

    private static void move(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(Files.createDirectories(from))) {
            for (Path entry : entries.toList()) {
                Path target = to.resolve(entry.getFileName());
                switch (entry.getFileName().toString()) {
                    case "clusters", "lab" -> move(entry, target);
                    case "members", "snapshots" -> {}
                    default -> Files.move(entry, target);
                }
            }
        }
    }

    @Override
    public boolean follow(String line, String hint) throws InterruptedException {
        if (hint.matches("(?s).*cluster adopt( lab)? --update.*") && !line.startsWith(UPDATE)) {
            updateCopy();
        } else if (hint.contains("pki import") && present != Person.BUILDER && !line.startsWith("pki import")) {
            require("pki import %1$s/ca.crt %1$s/ca.key --cluster lab".formatted(buildersPki()));
        } else if (hint.contains("pki renew --all --new-key") && !line.contains("--new-key")) {
            require("pki renew --all --new-key --yes");
        } else {
            return false;
        }
        return true;
    }
}
