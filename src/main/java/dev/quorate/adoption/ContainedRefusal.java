package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.nodeconfig.ConfigurationReader;
import dev.quorate.model.nodeconfig.FoundSettings;
import dev.quorate.model.nodeconfig.ProcessManager;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.UnitFile;
import dev.quorate.model.nodeconfig.UnitName;
import dev.quorate.model.spec.source.ContainedMembers;
import dev.quorate.model.spec.source.ContainedMembers.Contained;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Refuses members that something other than systemd runs: a plan would install a second etcd next to theirs. The error says
 * what runs them and how to connect to them.
 */
record ContainedRefusal(LocalMemberFiles look, EtcdVersion version) {

    private static final int MOST = 5;

    /** @throws OperatorException if there is such a member */
    void check() {
        List<Contained> members = new ArrayList<>();
        look.contained().forEach((path, text) -> {
            List<Contained> found = ContainedMembers.read(path.toString(), text, reader());
            if (found.isEmpty() && look.contained().size() == 1 && look.units().isEmpty()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        path + " does not define a container or a program that starts etcd",
                        "specify the configuration files of the members: units, environment files, option files,"
                                + " an inventory or a table");
            }
            members.addAll(found);
        });
        look.units().forEach((path, text) -> unit(path, text).ifPresent(members::add));
        if (!members.isEmpty()) {
            throw refuse(members);
        }
    }

    private Optional<Contained> unit(Path path, String text) {
        String name = String.valueOf(path.getFileName()).replaceFirst("\\.service$", "");
        String filled = new UnitName(name, Optional.empty()).fill(text);
        if (UnitFile.parse(filled).keeper().isEmpty()) {
            return Optional.empty();
        }
        FoundSettings settings = reader().read(path.toString(), filled);
        return settings.keeper()
                .map(keeper ->
                        new Contained(settings.settings().get(Setting.NAME).orElse(name), keeper, settings));
    }

    private ConfigurationReader reader() {
        return new ConfigurationReader(look::copyOf, Optional.of(version));
    }

    private static OperatorException refuse(List<Contained> members) {
        Contained first = members.getFirst();
        String names =
                members.stream().map(Contained::name).distinct().limit(MOST).collect(Collectors.joining(", "));
        String clients = members.stream()
                .map(member -> member.settings().settings())
                .flatMap(settings -> settings.list(Setting.ADVERTISE_CLIENT_URLS).stream())
                .distinct()
                .limit(MOST)
                .collect(Collectors.joining(","));
        String withoutHosts =
                (clients.isEmpty() ? "connect to its endpoints" : "connect to the cluster: connect " + clients)
                        + "; check its files with pki lint --config FILE";
        if (first.keeper() == ProcessManager.KUBELET) {
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "on %s, etcd is %s, so the cluster file must be created from the nodes"
                            .formatted(names, first.keeper().kind()),
                    "run 'cluster adopt NAME --hosts NODE'; without SSH, " + withoutHosts);
        }
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "on %s, etcd is %s and is run by %s, so Quorate cannot manage it"
                        .formatted(names, first.keeper().kind(), first.keeper().word()),
                withoutHosts);
    }
}
