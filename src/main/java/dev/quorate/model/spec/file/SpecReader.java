package dev.quorate.model.spec.file;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.ProfileSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the settings of a cluster from the sections of its file. */
final class SpecReader {

    private static final String RELEASE = "release";
    private static final String PACKAGE = "package";
    private static final String PRESENT = "present";

    /** Far more than any cluster needs. A file with more is not a cluster file, and would take long to read. */
    private static final int MAX_MEMBERS = 100;

    private static final List<String> DEFAULT_PACKAGES = List.of("etcd-server", "etcd-client");

    private static final Pattern PROGRAM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]*");
    private static final Pattern PACKAGE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.:+=~-]*");
    private static final Pattern ACCOUNT = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]*\\$?");

    private SpecReader() {}

    /** The name of a user or a group. */
    static Optional<String> account(String word) {
        return Optional.of(word).filter(name -> ACCOUNT.matcher(name).matches());
    }

    /** Reads words that are used as arguments of commands; each must match {@code pattern}. */
    static List<String> words(Section section, String key, Pattern pattern, String expected, List<String> byDefault) {
        List<String> words = section.texts(key, byDefault);
        for (int index = 0; index < words.size(); index++) {
            if (!pattern.matcher(words.get(index)).matches()) {
                section.fault(
                        key,
                        index,
                        "\"" + words.get(index) + "\" is not a valid value for " + section.path(key),
                        expected);
            }
        }
        return words;
    }

    static ClusterSpec read(Section file) {
        String name = file.required("name", "add the name of the cluster, such as \"name: prod\"");
        EtcdSpec etcd = etcd(file.section("etcd"));
        ConfigurationSpec configuration = ConfigurationSection.read(file.section("configuration"), etcd.version());
        ClusterSpec spec = new ClusterSpec(
                name,
                file.value(
                        "token",
                        SpecReader::notBlank,
                        "specify a value that is unique to this cluster, or remove this setting",
                        name),
                members(file, etcd.version(), configuration.form()),
                etcd,
                configuration,
                ServiceReader.read(file.section("service")),
                CertificatesReader.read(file.section("certificates")),
                SshReader.read(file.section("ssh")),
                firewall(file.section("firewall")),
                profile(file));
        file.close();
        return spec;
    }

    private static Optional<String> notBlank(String word) {
        return Optional.of(word).filter(text -> !text.isBlank());
    }

    private static List<NodeSpec> members(Section file, EtcdVersion version, ConfigurationSpec.Form form) {
        List<Section> sections = file.sections("members");
        if (sections.size() > MAX_MEMBERS) {
            file.fault(
                    "members",
                    "%d members are too many for an etcd cluster".formatted(sections.size()),
                    "use 3 or 5 members, because each write must wait for more than half of them");
        }
        List<NodeSpec> members = sections.stream()
                .limit(MAX_MEMBERS)
                .map(section -> member(section, version, form))
                .toList();
        if (members.isEmpty()) {
            file.fault(
                    "members",
                    file.has("members") ? "members is empty" : "members is missing",
                    "add each member under \"members\", with lines such as \"- name: etcd1\" and \"address: 10.0.0.1\"");
        }
        return members;
    }

    private static NodeSpec member(Section section, EtcdVersion version, ConfigurationSpec.Form form) {
        NodeSpec member = new NodeSpec(
                section.required("name", "add the name of the member, such as \"name: etcd1\""),
                section.required("address", "add the address of the member, such as \"address: 10.0.0.1\""),
                section.value("host", Words.matching(SshReader.HOST_TEXT), SshReader.HOST),
                section.texts("names", List.of()),
                section.texts("public", List.of()),
                section.text("zone"),
                SshReader.read(section.section("ssh")),
                new MemberOverridesReader(section, version, form).read());
        section.close();
        return member;
    }

    private static EtcdSpec etcd(Section section) {
        EtcdSpec base = EtcdSpec.DEFAULT;
        if (section.text("version").isEmpty()) {
            section.remark(
                    "version",
                    "the file does not specify an etcd version, so " + base.version() + " is assumed",
                    "add etcd: {version: " + Advisories.known().recommended()
                            + "}, or the version that the members run");
        }
        Source source = source(section);
        EtcdSpec etcd = new EtcdSpec(
                section.value("version", EtcdVersion::parse, "specify a full version, such as 3.5.30", base.version()),
                source,
                section.value("directory", Words::absolutePath, Words.ABSOLUTE_PATH, source.defaultDirectory()),
                section.value("owner", Words::owner, "specify user:group, such as root:root", base.owner()),
                section.value("mode", Words::mode, "specify an octal mode such as 0755", base.mode()),
                words(
                        section,
                        "programs",
                        PROGRAM,
                        "specify file names without a directory, such as etcd",
                        base.programs()));
        section.close();
        return etcd;
    }

    private static Source source(Section section) {
        Optional<List<String>> packages = section.has("packages")
                ? Optional.of(words(
                        section, "packages", PACKAGE_NAME, "specify package names such as etcd-server", List.of()))
                : Optional.empty();
        String word = section.text("source", packages.isPresent() ? PACKAGE : RELEASE);
        if (packages.isPresent() && !word.equals(PACKAGE)) {
            section.fault("packages", "packages are listed, but the source is " + word, "use \"source: package\"");
        }
        return switch (word) {
            case RELEASE -> new Source.Release();
            case PRESENT -> new Source.Present();
            case PACKAGE -> new Source.Package(packages.orElse(DEFAULT_PACKAGES));
            default -> file(section, word);
        };
    }

    private static Source file(Section section, String word) {
        Optional<Path> path = Words.path(word).filter(file -> word.contains("/"));
        if (path.isEmpty()) {
            section.fault(
                    "source",
                    "\"" + word + "\" is not a valid value for " + section.path("source"),
                    "specify release, package, present, or the path of an archive or directory on this"
                            + " machine; use {arch} in the path if the hosts have different architectures");
        }
        return path.<Source>map(Source.File::new).orElseGet(Source.Release::new);
    }

    private static FirewallSpec firewall(Section section) {
        FirewallSpec firewall = new FirewallSpec(
                section.choice("kind", FirewallSpec.Kind.class).orElse(FirewallSpec.Kind.NONE),
                section.texts("clients", List.of()),
                section.texts("peers", List.of()),
                section.texts("metrics", List.of()));
        section.close();
        return firewall;
    }

    private static Optional<ProfileSpec> profile(Section file) {
        Section section = file.section("profile");
        ProfileSpec profile = new ProfileSpec(
                section.value("file", Words::absolutePath, Words.ABSOLUTE_PATH, ProfileSpec.DEFAULT_FILE),
                section.text("client", ProfileSpec.MEMBER),
                words(section, "users", ACCOUNT, "specify user names", List.of()),
                section.value("group", SpecReader::account, "specify a group name", ProfileSpec.DEFAULT_GROUP));
        section.close();
        return file.has("profile") ? Optional.of(profile) : Optional.empty();
    }
}
