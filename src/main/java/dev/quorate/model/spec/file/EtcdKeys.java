package dev.quorate.model.spec.file;

import static dev.quorate.model.spec.file.FileKey.applied;
import static dev.quorate.model.spec.file.FileKey.shared;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.EtcdSpec.Source;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The section {@code etcd}. */
final class EtcdKeys {

    private static final List<String> DEFAULT_PACKAGES = List.of("etcd-server", "etcd-client");

    private static final FileKey<EtcdSpec, EtcdVersion> VERSION = applied(
                    "version",
                    WordFormat.of(EtcdVersion::parse, "specify a full version, such as 3.5.30"),
                    EtcdSpec::version)
            .always();
    private static final FileKey<EtcdSpec, List<String>> PACKAGES = applied(
                    "packages",
                    WordFormat.matching("[A-Za-z0-9][A-Za-z0-9_.:+=~-]*", "specify package names such as etcd-server")
                            .list(),
                    (EtcdSpec etcd) -> etcd.source() instanceof Source.Package named ? named.names() : DEFAULT_PACKAGES)
            .always()
            .onlyIf(etcd -> etcd.source() instanceof Source.Package);
    private static final FileKey<EtcdSpec, Source> SOURCE = applied(
                    "source", KeyFormat.<Source>of(EtcdKeys::source, (source, _) -> word(source)), EtcdSpec::source)
            .remark("release, package, present, or a path on this machine");
    private static final FileKey<EtcdSpec, Path> DIRECTORY = applied(
                    "directory", Words.ABSOLUTE_PATH, EtcdSpec::directory)
            .follows(SOURCE, Source::defaultDirectory)
            .remark("directory of the binaries on the host");
    private static final FileKey<EtcdSpec, FileAccess.Owner> OWNER =
            applied("owner", WordFormat.of(Words::owner, "specify user:group, such as root:root"), EtcdSpec::owner);
    private static final FileKey<EtcdSpec, Integer> MODE = applied(
            "mode",
            new WordFormat<>(Words::mode, "specify an octal mode such as 0755", "\"0%o\""::formatted),
            EtcdSpec::mode);
    private static final FileKey<EtcdSpec, List<String>> PROGRAMS = shared(
            "programs",
            WordFormat.matching("[A-Za-z0-9][A-Za-z0-9_.-]*", "specify file names without a directory, such as etcd")
                    .list(),
            EtcdSpec::programs);

    static final SectionKeys<EtcdSpec> ALL =
            new SectionKeys<>(EtcdKeys::etcd, List.of(VERSION, SOURCE, PACKAGES, DIRECTORY, OWNER, MODE, PROGRAMS));

    private EtcdKeys() {}

    private static EtcdSpec etcd(SectionValues<EtcdSpec> values) {
        if (values.section().text(VERSION.name()).isEmpty()) {
            values.section()
                    .remark(
                            VERSION.name(),
                            "the file does not specify an etcd version, so " + values.get(VERSION) + " is assumed",
                            "add etcd: {version: " + Advisories.known().recommended()
                                    + "}, or the version that the members run");
        }
        return new EtcdSpec(
                values.get(VERSION),
                values.get(SOURCE),
                values.get(DIRECTORY),
                values.get(OWNER),
                values.get(MODE),
                values.get(PROGRAMS));
    }

    private static Source source(SectionValues<?> values, String key, Source byDefault) {
        var packages = new Source.Package(values.get(PACKAGES));
        boolean listed = values.section().has(PACKAGES.name());
        Source source = values.section()
                .value(
                        key,
                        word -> switch (word) {
                            case "release" -> Optional.<Source>of(new Source.Release());
                            case "present" -> Optional.<Source>of(new Source.Present());
                            case "package" -> Optional.<Source>of(packages);
                            default ->
                                Words.path(word).filter(_ -> word.contains("/")).<Source>map(Source.File::new);
                        },
                        "specify release, package, present, or the path of an archive or directory on this"
                                + " machine; use {arch} in the path if the hosts have different architectures")
                .orElse(listed ? packages : byDefault);
        if (listed && !source.equals(packages)) {
            values.section()
                    .fault(
                            PACKAGES.name(),
                            "packages are listed, but the source is " + word(source),
                            "use \"source: package\"");
        }
        return source;
    }

    private static String word(Source source) {
        return switch (source) {
            case Source.Release _ -> "release";
            case Source.File file -> YamlWriter.of(file.path().toString());
            case Source.Package _ -> "package";
            case Source.Present _ -> "present";
        };
    }
}
