package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;

import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.ServiceSpec.Account;
import dev.quorate.model.spec.ServiceSpec.Manager;
import dev.quorate.model.spec.ServiceSpec.Restart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The section {@code service}, whose settings depend on its manager. */
final class ServiceKeys {

    private static final WordFormat<Manager> MANAGERS = WordFormat.choice(Manager.class);
    private static final String UNIT_NAME = "[A-Za-z0-9:_][A-Za-z0-9:_.@-]*";
    private static final WordFormat<OptionalInt> LIMIT =
            Words.optional(WordFormat.of(Words::number, "write a number of up to 9 digits, such as 65536"));

    private static final FileKey<ServiceSpec, Manager> MANAGER =
            applied("manager", MANAGERS, ServiceSpec::manager).remark("or process: on this machine, without root");
    private static final FileKey<ServiceSpec, String> NAME = applied(
            "name",
            WordFormat.<String>of(
                    word -> Optional.of(word.replaceFirst("\\.service$", "")).filter(name -> name.matches(UNIT_NAME)),
                    "write the unit's name, such as etcd"),
            ServiceSpec::name);
    private static final FileKey<ServiceSpec, Path> FILE = applied("file", Words.ABSOLUTE_PATH, ServiceSpec::file)
            .follows(NAME, name -> ServiceSpec.DEFAULT.file().resolveSibling(name + ".service"));
    private static final FileKey<ServiceSpec, String> DESCRIPTION =
            applied("description", Words.TEXT, ServiceSpec::description);
    private static final FileKey<ServiceSpec, List<String>> DOCUMENTATION = applied(
            "documentation",
            WordFormat.matching("[A-Za-z][^\\s\"\\\\]*", "write addresses without spaces")
                    .list(),
            ServiceSpec::documentation);
    private static final FileKey<ServiceSpec, String> USER = applied(
                    "user",
                    Words.ACCOUNT,
                    (ServiceSpec service) -> service.account().user())
            .remark("created as a system account if missing");
    private static final FileKey<ServiceSpec, String> GROUP = applied(
                    "group",
                    Words.ACCOUNT,
                    (ServiceSpec service) -> service.account().group())
            .follows(USER, user -> user);
    private static final FileKey<ServiceSpec, Optional<Path>> HOME = applied(
                    "home",
                    Words.ABSOLUTE_PATH.optional(),
                    (ServiceSpec service) -> service.account().home())
            .example("/var/lib/etcd")
            .remark("not created by default");
    private static final FileKey<ServiceSpec, Path> SHELL =
            applied("shell", Words.ABSOLUTE_PATH, service -> service.account().shell());
    private static final FileKey<ServiceSpec, String> RESTART = applied(
            "restart",
            WordFormat.matching(
                    "no|on-success|on-failure|on-abnormal|on-watchdog|on-abort|always",
                    "write a systemd restart policy, such as on-failure"),
            service -> service.restart().policy());
    private static final FileKey<ServiceSpec, Duration> DELAY =
            applied("restart-delay", Words.DELAY, service -> service.restart().delay());
    private static final FileKey<ServiceSpec, Optional<Duration>> INTERVAL = applied(
                    "start-limit-interval",
                    Words.DELAY.optional(),
                    (ServiceSpec service) -> service.restart().limitInterval())
            .example("0s")
            .remark("0s: keep restarting");
    private static final FileKey<ServiceSpec, List<String>> AFTER = applied(
            "after",
            WordFormat.matching(UNIT_NAME, "write units such as network-online.target")
                    .list(),
            ServiceSpec::after);
    private static final FileKey<ServiceSpec, OptionalInt> OPEN_FILES = applied(
            "open-files",
            KeyFormat.of(
                    (values, key, byDefault) ->
                            LIMIT.read(values, key, values.section().has(key) ? OptionalInt.empty() : byDefault),
                    LIMIT::text),
            ServiceSpec::openFiles);

    static final SectionKeys<ServiceSpec> OF_UNIT = new SectionKeys<>(
            values -> new ServiceSpec(
                    values.get(MANAGER),
                    values.get(NAME),
                    values.get(FILE),
                    values.get(DESCRIPTION),
                    values.get(DOCUMENTATION),
                    new Account(values.get(USER), values.get(GROUP), values.get(HOME), values.get(SHELL)),
                    new Restart(values.get(RESTART), values.get(DELAY), values.get(INTERVAL)),
                    values.get(AFTER),
                    values.get(OPEN_FILES)),
            List.of(
                    MANAGER,
                    NAME,
                    FILE,
                    DESCRIPTION,
                    DOCUMENTATION,
                    USER,
                    GROUP,
                    HOME,
                    SHELL,
                    RESTART,
                    DELAY,
                    INTERVAL,
                    AFTER,
                    OPEN_FILES));

    static final KeyFormat<ServiceSpec> FORMAT =
            KeyFormat.of(ServiceKeys::read, ServiceKeys::text, OF_UNIT, ContainerKeys.OF_STATEFULSET);

    private ServiceKeys() {}

    private static ServiceSpec read(SectionValues<?> outer, String key, ServiceSpec base) {
        Section section = outer.section().section(key);
        return switch (section.value(MANAGER.name(), MANAGERS.parser(), MANAGERS.expected())
                .orElse(Manager.SYSTEMD)) {
            case SYSTEMD -> OF_UNIT.read(section, outer, base);
            case PROCESS -> withoutUnit(section, ServiceSpec.PROCESSES, "local processes");
            case STATIC_POD -> withoutUnit(section, ServiceSpec.STATIC_PODS, "static pods");
            case CONTAINER -> withoutUnit(section, ServiceSpec.CONTAINERS, "containers");
            case K3S -> withoutUnit(section, ServiceSpec.K3S, "run by k3s");
            case RKE2 -> withoutUnit(section, ServiceSpec.RKE2, "run by RKE2");
            case STATEFULSET ->
                ServiceSpec.of(ContainerKeys.OF_STATEFULSET.read(section, outer, ContainerKeys.STATEFULSET));
        };
    }

    /** Refuses the settings of a unit for {@code members} that have none. */
    private static ServiceSpec withoutUnit(Section section, ServiceSpec service, String members) {
        for (String key : section.anyKeys()) {
            if (!key.equals(MANAGER.name())) {
                section.fault(
                        key,
                        section.path(key) + " applies only to systemd, but the members are " + members,
                        "remove this setting");
            }
        }
        return service;
    }

    private static String text(ServiceSpec service, ServiceSpec base) {
        if (service.hasUnits()) {
            return KeyFormat.indented(OF_UNIT.lines(service, base));
        }
        return KeyFormat.indented(FileKey.line(MANAGER.name(), MANAGER.text(service, base)) + "\n"
                + service.statefulSet()
                        .map(set -> ContainerKeys.OF_STATEFULSET.lines(set, ContainerKeys.STATEFULSET))
                        .orElse(""));
    }
}
