package dev.quorate.feature.rescue.recover;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A unit and the settings of a member, in one of the ways that etcd and systemd accept. It does not say where etcd will keep its
 * files: only the running etcd does.
 */
record UnitVariant(Account account, Form form, Start start, String dataDirectory, Optional<String> logDirectory) {

    enum Account {
        ROOT,
        NAMED,
        DYNAMIC,
        DYNAMIC_NAMED,
        DROPPED_BY_SCRIPT
    }

    enum Form {
        FLAGS_WITH_EQUALS,
        FLAGS_WITH_SPACES,
        ENVIRONMENT,
        ENVIRONMENT_FILE,
        YAML,
        DROP_IN
    }

    enum Start {
        DIRECT,
        SHELL,
        SCRIPT_THAT_STAYS,
        SCRIPT_THAT_CHANGES_DIRECTORY
    }

    /** Empty text for etcd's default. */
    private static final List<String> DATA = List.of(
            "",
            "/var/lib/etcd",
            "/var/lib/etcd/",
            "/var/lib/etcd/data",
            "data",
            "./one/../data",
            "/var/lib/linked/data");

    private static final List<String> LOGS =
            List.of("", "wal", "./logs/wal", "/var/lib/etcd/logs/wal", "/var/lib/linked/wal/");

    static UnitVariant of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        return new UnitVariant(
                pick(random, List.of(Account.values())),
                pick(random, List.of(Form.values())),
                pick(random, List.of(Start.values())),
                pick(random, DATA),
                random.nextInt(4) == 0 ? Optional.empty() : Optional.of(pick(random, LOGS)));
    }

    private static <T> T pick(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** @param peers the value of {@code initial-cluster} */
    record Member(String name, String address, String peers) {}

    private Map<String, String> settings(Member member) {
        String address = member.address();
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("name", member.name());
        if (!dataDirectory.isEmpty()) {
            settings.put("data-dir", dataDirectory);
        }
        logDirectory.ifPresent(directory -> settings.put("wal-dir", directory));
        Stream.of("listen-client-urls", "advertise-client-urls")
                .forEach(name -> settings.put(name, "http://" + address + ":2379"));
        Stream.of("listen-peer-urls", "initial-advertise-peer-urls")
                .forEach(name -> settings.put(name, "http://" + address + ":2380"));
        settings.put("initial-cluster", member.peers());
        return settings;
    }

    private String each(Member member, BinaryOperator<String> line) {
        return settings(member).entrySet().stream()
                .map(setting -> line.apply(setting.getKey(), setting.getValue()))
                .collect(Collectors.joining());
    }

    private static String variable(String name) {
        return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** The files to write on the host, by their paths. */
    Map<String, String> files(Member member) {
        Map<String, String> files = new TreeMap<>();
        String variables = each(member, (name, value) -> "Environment=\"%s=%s\"\n".formatted(variable(name), value));
        String command = "/usr/local/bin/etcd"
                + switch (form) {
                    case FLAGS_WITH_EQUALS -> each(member, (name, value) -> " --%s=%s".formatted(name, value));
                    case FLAGS_WITH_SPACES -> each(member, (name, value) -> " --%s \"%s\"".formatted(name, value));
                    case YAML -> " --config-file /etc/etcd.yml";
                    case ENVIRONMENT, ENVIRONMENT_FILE, DROP_IN -> "";
                };
        switch (form) {
            case YAML -> files.put("/etc/etcd.yml", each(member, (name, value) -> "%s: '%s'\n".formatted(name, value)));
            case ENVIRONMENT_FILE ->
                files.put(
                        "/etc/etcd.env", each(member, (name, value) -> "%s=\"%s\"\n".formatted(variable(name), value)));
            case DROP_IN -> files.put("/etc/systemd/system/etcd.service.d/override.conf", "[Service]\n" + variables);
            case FLAGS_WITH_EQUALS, FLAGS_WITH_SPACES, ENVIRONMENT -> {}
        }
        files.put(
                "/etc/systemd/system/etcd.service",
                "[Service]\nWorkingDirectory=/var/lib/etcd\nRestart=on-failure\nEnvironmentFile=-/etc/etcd.env\n"
                        + user() + (form == Form.ENVIRONMENT ? variables : "") + "ExecStart=" + start(command, files)
                        + "\n[Install]\nWantedBy=multi-user.target\n");
        return files;
    }

    private String user() {
        return switch (account) {
            case ROOT, DROPPED_BY_SCRIPT -> "";
            case NAMED -> "User=keeper\n";
            case DYNAMIC -> "DynamicUser=yes\nStateDirectory=etcd\n";
            case DYNAMIC_NAMED -> "DynamicUser=yes\nUser=passing\nStateDirectory=etcd\n";
        };
    }

    private String start(String command, Map<String, String> files) {
        String line = (account == Account.DROPPED_BY_SCRIPT
                        ? "/usr/bin/setpriv --reuid=keeper --regid=keeper --clear-groups "
                        : "")
                + command;
        return switch (start) {
            case DIRECT -> line;
            case SHELL -> "/bin/sh -c 'exec " + line + "'";
            case SCRIPT_THAT_STAYS -> script(line + "\nexit $?", files);
            case SCRIPT_THAT_CHANGES_DIRECTORY -> script("cd logs\nexec " + line, files);
        };
    }

    private static String script(String text, Map<String, String> files) {
        files.put("/usr/local/bin/start-etcd", "#!/bin/sh\n" + text + "\n");
        return "/usr/local/bin/start-etcd";
    }
}
