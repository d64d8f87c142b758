package dev.quorate.adoption;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.cluster.binary.EtcdProgram;
import dev.quorate.cluster.container.HostContainers;
import dev.quorate.cluster.hosts.RancherServer;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.cluster.shared.HostRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads what {@link MemberInspector} will ask a host, in rounds: the processes and the unit, what the unit names, and what the settings name. */
record InstallationSurvey(Host host) {

    /** Like {@link #ofStart}, for a host on which etcd may run in any way. */
    void ofFirstContact(String unit) throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>(start(unit));
        queries.add(() -> HostContainers.on(host));
        queries.add(() -> RancherServer.on(host));
        queries.add(() -> HostInventory.pods(host));
        queries.add(() -> MemberInspector.listUnits(host, MemberInspector.LOADED_UNITS));
        host.survey(queries);
    }

    /** @param unit the one that probably starts etcd */
    void ofStart(String unit) throws InterruptedException {
        host.survey(start(unit));
    }

    private List<Pending.Work<?>> start(String unit) {
        return List.of(
                () -> EtcdProcess.on(host),
                () -> MemberInspector.isEnabled(host, unit),
                () -> host.files().stats(MemberInspector.MANIFESTS),
                () -> MemberInspector.cat(host, unit),
                () -> HostAddresses.of(host),
                host::facts);
    }

    void ofUnit(FoundUnit unit) throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>();
        for (Path file : unit.parsed().variableFiles()) {
            queries.add(() -> host.files().stat(file));
            queries.add(() -> host.files().read(file));
        }
        unit.program()
                .filter(Path::isAbsolute)
                .ifPresent(program -> queries.add(() -> EtcdProgram.versionAt(host, program)));
        queries.add(() -> HostRecord.textOn(host, unit.name() + ".service"));
        host.survey(queries);
    }

    /**
     * @param log the directory of the write-ahead log
     * @param surroundings the query for {@link FoundHost}
     */
    void ofSettings(Stream<Path> certificates, Stream<Path> keys, Path log, Pending.Work<?> surroundings)
            throws InterruptedException {
        List<Pending.Work<?>> queries = new ArrayList<>(List.of(surroundings));
        queries.add(() -> host.files().list(log));
        certificates.forEach(file -> queries.add(() -> FoundCertificate.chainAt(host, file)));
        keys.forEach(file -> queries.add(() -> host.files().stat(file)));
        host.survey(queries);
    }
}
