package dev.quorate.adoption;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Pending;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads what {@link MemberInspector} will ask a host, in rounds: the processes and the unit, what the unit names, and what the settings name. */
record InstallationSurvey(Host host) {

    /** @param unit the one that probably starts etcd */
    void ofStart(String unit) throws InterruptedException {
        host.survey(List.of(
                () -> EtcdProcess.on(host),
                () -> MemberInspector.isEnabled(host, unit),
                () -> host.files().stats(MemberInspector.MANIFESTS),
                () -> MemberInspector.cat(host, unit),
                host::facts));
    }

    void ofUnit(FoundUnit unit) throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>();
        for (Path file : unit.parsed().variableFiles()) {
            queries.add(() -> host.files().stat(file));
            queries.add(() -> host.files().read(file));
        }
        queries.add(() -> host.files().stats(unit.program().stream().toList()));
        host.survey(queries);
    }

    /** @param surroundings the query for {@link FoundHost} */
    void ofSettings(Stream<Path> certificates, Stream<Path> keys, Pending.Work<?> surroundings)
            throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(surroundings));
        certificates.forEach(file -> queries.add(() -> FoundCertificate.chainAt(host, file)));
        keys.forEach(file -> queries.add(() -> host.files().stat(file)));
        host.survey(queries);
    }
}
