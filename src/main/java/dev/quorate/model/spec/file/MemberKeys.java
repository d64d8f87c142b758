package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.local;
import static dev.quorate.model.spec.file.FileKey.shared;

import dev.quorate.adapter.x509.KeyType;
import dev.quorate.adapter.x509.MemberCertificate;
import dev.quorate.adapter.x509.Subject;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.ConfigurationSpec.Form;
import dev.quorate.model.spec.DerivedOptions;
import dev.quorate.model.spec.MemberOverrides;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ServiceSpec;
import dev.quorate.model.spec.SshSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The list {@code members}, with the settings in which a member differs from the rest of the file. */
final class MemberKeys {

    /** Far more than any cluster needs. A file with more is not a cluster file, and would take long to read. */
    private static final int MAX_MEMBERS = 100;

    private static final NodeSpec BASE = NodeSpec.of("", "");

    private static final FileKey<NodeSpec, String> NAME = applied(
                    "name", Words.TEXT.required("add the name of the member, such as \"name: etcd1\""), NodeSpec::name)
            .always();
    private static final FileKey<NodeSpec, String> ADDRESS = applied(
                    "address",
                    Words.TEXT.required("add the address of the member, such as \"address: 10.0.0.1\""),
                    NodeSpec::address)
            .always();
    private static final FileKey<NodeSpec, Optional<String>> HOST =
            local("host", SshKeys.HOST.optional(), NodeSpec::host).onlyIfSet();
    private static final FileKey<NodeSpec, List<String>> NAMES =
            applied("names", Words.TEXT.list(), NodeSpec::names).onlyIfSet();
    private static final FileKey<NodeSpec, List<String>> PUBLIC =
            applied("public", Words.TEXT.list(), NodeSpec::publicNames).onlyIfSet();
    private static final FileKey<NodeSpec, Optional<String>> ZONE =
            applied("zone", Words.TEXT.optional(), NodeSpec::zone).onlyIfSet();
    private static final FileKey<NodeSpec, SshSpec> SSH =
            local("ssh", SshKeys.ALL.inline(), NodeSpec::ssh).onlyIfSet();
    private static final FileKey<NodeSpec, Optional<Subject>> SUBJECT = applied(
                    "subject",
                    RoleKeys.SUBJECTS.optional(),
                    (NodeSpec member) -> member.overrides().certificate().subject())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<Subject>> PEER_SUBJECT = applied(
                    "peer-subject",
                    RoleKeys.SUBJECTS.optional(),
                    (NodeSpec member) -> member.overrides().certificate().peerSubject())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<KeyType>> KEY = applied(
                    "key",
                    RoleKeys.KEY_TYPES.optional(),
                    (NodeSpec member) -> member.overrides().certificate().keyType())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<Form>> FORM = applied(
                    "form",
                    WordFormat.choice(Form.class).optional(),
                    (NodeSpec member) -> member.overrides().files().form())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<Path>> FILE = applied(
                    "configuration-file",
                    Words.ABSOLUTE_PATH.optional(),
                    (NodeSpec member) -> member.overrides().files().configuration())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<Path>> PROGRAMS = applied(
                    "etcd-directory",
                    Words.ABSOLUTE_PATH.optional(),
                    (NodeSpec member) -> member.overrides().files().programs())
            .onlyIfSet();
    private static final FileKey<NodeSpec, Boolean> MANAGED = shared(
                    "managed",
                    Words.TRUTH,
                    (NodeSpec member) -> member.overrides().managed())
            .onlyIfSet()
            .remark("its unit and configuration are never changed");
    private static final FileKey<NodeSpec, Optional<ServiceSpec>> SERVICE = applied(
                    "service",
                    ServiceKeys.OF_UNIT.optional(ServiceSpec.DEFAULT),
                    (NodeSpec member) -> member.overrides()
                            .service()
                            .filter(own -> own.container().isEmpty()))
            .onlyIfSet();
    private static final FileKey<NodeSpec, Optional<ServiceSpec>> CONTAINER = applied(
                    "container",
                    ContainerKeys.OF_CONTAINER.optional(ContainerKeys.CONTAINER),
                    (NodeSpec member) -> member.overrides()
                            .service()
                            .filter(own -> own.container().isPresent()))
            .onlyIfSet();
    private static final FileKey<NodeSpec, Map<Setting, String>> OPTIONS = applied(
                    "options",
                    ConfigurationKeys.options((values, key, _) -> options(values, key)),
                    (NodeSpec member) -> member.overrides().options())
            .onlyIfSet();
    private static final FileKey<NodeSpec, List<Setting>> UNSET = applied(
                    "unset-options",
                    new WordFormat<>(
                                    Setting::ofFlag,
                                    "write the name of a flag of etcd without its dashes",
                                    Setting::flag)
                            .list(),
                    (NodeSpec member) -> List.copyOf(member.overrides().unset()))
            .onlyIfSet();

    private static final SectionKeys<NodeSpec> ALL = new SectionKeys<>(
            MemberKeys::member,
            List.of(
                    NAME,
                    ADDRESS,
                    HOST,
                    NAMES,
                    PUBLIC,
                    ZONE,
                    SSH,
                    SUBJECT,
                    PEER_SUBJECT,
                    KEY,
                    FORM,
                    FILE,
                    PROGRAMS,
                    MANAGED,
                    SERVICE,
                    CONTAINER,
                    OPTIONS,
                    UNSET));

    static final KeyFormat<List<NodeSpec>> LIST =
            KeyFormat.of((values, key, _) -> members(values, key), (members, _) -> text(members), ALL);

    private MemberKeys() {}

    static String text(List<NodeSpec> members) {
        return KeyFormat.indented(members.stream()
                .map(member -> "- " + ALL.lines(member, BASE).indent(2).stripLeading())
                .collect(Collectors.joining()));
    }

    private static List<NodeSpec> members(SectionValues<?> values, String key) {
        Section file = values.section();
        List<Section> sections = file.sections(key);
        if (sections.size() > MAX_MEMBERS) {
            file.fault(
                    key,
                    "%d members are too many for an etcd cluster".formatted(sections.size()),
                    "use 3 or 5 members, because each write must wait for more than half of them");
        } else if (sections.isEmpty()) {
            file.fault(
                    key,
                    key + (file.has(key) ? " is empty" : " is missing"),
                    "add each member under \"members\", with lines such as \"- name: etcd1\" and \"address: 10.0.0.1\"");
        }
        return sections.stream()
                .limit(MAX_MEMBERS)
                .map(section -> ALL.read(section, values, BASE))
                .toList();
    }

    private static NodeSpec member(SectionValues<NodeSpec> values) {
        if (values.get(SERVICE).filter(own -> !own.hasUnits()).isPresent()) {
            values.section()
                    .fault(
                            SERVICE.name(),
                            "a member's own service must be a systemd unit",
                            "remove manager from its service");
        }
        var overrides = new MemberOverrides(
                values.get(OPTIONS),
                unset(values),
                new MemberCertificate(values.get(SUBJECT), values.get(PEER_SUBJECT), values.get(KEY)),
                new MemberOverrides.Files(values.get(FORM), values.get(FILE), values.get(PROGRAMS)),
                values.get(CONTAINER).or(() -> values.get(SERVICE).filter(ServiceSpec::hasUnits)),
                values.get(MANAGED));
        return new NodeSpec(
                values.get(NAME),
                values.get(ADDRESS),
                values.get(HOST),
                values.get(NAMES),
                values.get(PUBLIC),
                values.get(ZONE),
                values.get(SSH),
                overrides);
    }

    /** Quorate writes to the paths among them, so those must not depend on a working directory. */
    private static Map<Setting, String> options(SectionValues<?> values, String key) {
        Form form = values.get(FORM).orElseGet(values.get(ClusterKeys.CONFIGURATION)::form);
        Section section = values.section().section(key);
        Map<Setting, String> options = new OptionsReader(
                        values.get(ClusterKeys.ETCD).version(), form.rendered())
                .read(section, MemberOverrides::allows);
        options.keySet()
                .removeIf(option -> DerivedOptions.isPath(option)
                        && section.value(option.flag(), Words.ABSOLUTE_PATH.parser(), Words.ABSOLUTE_PATH.expected())
                                .isEmpty());
        return options;
    }

    private static Set<Setting> unset(SectionValues<NodeSpec> values) {
        Set<Setting> unset = new TreeSet<>();
        String key = UNSET.name();
        for (Setting option : values.get(UNSET)) {
            int index = values.get(UNSET).indexOf(option);
            if (!MemberOverrides.allows(option) || option.equals(Setting.DATA_DIR)) {
                values.section()
                        .fault(
                                key,
                                index,
                                "the option " + option.flag() + " is required for every member",
                                "remove it from " + key);
            } else if (values.get(OPTIONS).containsKey(option)) {
                values.section()
                        .fault(key, index, option.flag() + " is in both options and " + key, "remove one of the two");
            } else {
                unset.add(option);
            }
        }
        return unset;
    }
}
