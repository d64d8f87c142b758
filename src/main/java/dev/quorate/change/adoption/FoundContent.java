package dev.quorate.change.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.change.node.NodeLayout;
import dev.quorate.model.nodeconfig.ConfigurationForm;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Compares the files of an adopted member with the cluster file by their meaning: they match if adopting them now would give
 * the same result. A unit may contain more than a cluster file can express.
 */
public record FoundContent(NodeLayout layout) {

    /** Whether etcd has the wanted settings, no matter where each of them is set. */
    public boolean ofConfiguration(Host host) throws InterruptedException {
        MemberInspector look = look(host);
        FoundUnit unit = look.unit(layout.spec().service().name());
        EtcdVersion version = layout.spec().etcd().version();
        ConfigurationForm form = layout.spec().configuration().form().rendered();
        NodeSettings found = look.settings(unit).settings();
        return found.fit(version, form)
                && comparable(found.namedFor(version, form))
                        .equals(comparable(layout.node().settings()));
    }

    /** Whether the unit starts the wanted program, with the wanted configuration file or options. */
    public boolean ofUnit(Host host) throws InterruptedException {
        FoundUnit unit = look(host).unit(layout.spec().service().name());
        Path program = Path.of(unit.parsed().command().stream().findFirst().orElse(""));
        return program.equals(layout.spec().etcd().program())
                && comparable(service(unit)).equals(comparable(layout.spec().service()))
                && configures(unit, host);
    }

    private MemberInspector look(Host host) {
        return new MemberInspector(host, layout.spec().etcd().version());
    }

    private boolean configures(FoundUnit unit, Host host) throws InterruptedException {
        Path file = layout.spec().configuration().file();
        return switch (layout.spec().configuration().form()) {
            case YAML ->
                unit.flag("config-file").filter(file.toString()::equals).isPresent();
            case ENVIRONMENT -> unit.parsed().environmentFiles().contains(file);
            case FLAGS, VARIABLES -> ofConfiguration(host);
        };
    }

    private ServiceSpec service(FoundUnit unit) {
        Account wanted = layout.spec().service().account();
        FoundHost.Account known =
                new FoundHost.Account(wanted.group(), wanted.home().orElse(Path.of("/")), wanted.shell());
        return new FoundService(unit, FoundHost.with(Optional.of(known))).spec();
    }

    /** The service without settings that come from the account, not from the unit. */
    private static ServiceSpec comparable(ServiceSpec service) {
        Account account = service.account();
        return new ServiceSpec(
                service.manager(),
                service.name(),
                service.file(),
                service.description(),
                service.documentation(),
                new Account(account.user(), account.group(), Optional.empty(), Account.DEFAULT.shell()),
                service.restart(),
                service.after(),
                service.openFiles());
    }

    /** The settings without those of the initial cluster that a running member ignores. */
    private Map<Setting, Object> comparable(NodeSettings settings) {
        Map<Setting, Object> comparable = new TreeMap<>();
        settings.values().forEach((setting, value) -> comparable.put(setting, setting.meaning(value)));
        comparable.putIfAbsent(Setting.INITIAL_CLUSTER_TOKEN, Adoption.USUAL_TOKEN);
        comparable.remove(Setting.INITIAL_CLUSTER_STATE);
        if (layout.joined()) {
            comparable.remove(Setting.INITIAL_CLUSTER);
        }
        return comparable;
    }
}
