package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.diagnosis.settings.ObservedSettings;
import dev.quorate.diagnosis.settings.ObservedSettings.Coverage;
import dev.quorate.diagnosis.settings.SettingComparison;
import dev.quorate.model.nodeconfig.MemberTexts;
import dev.quorate.model.nodeconfig.ProcessSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.nodeconfig.SettingEntry;
import dev.quorate.model.nodeconfig.WrittenSettings;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.file.FileText;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Metrics;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the settings of the members: from their processes and files if their hosts are known, and else from the command line that
 * etcd serves at {@code /debug/vars}. Its metrics have a few values in either case.
 */
public final class SettingsProbe {

    static final ShellScript PROCESS = ShellScript.file("process-settings", "read the settings of etcd's process")
            .withProcessFunctions();

    private static final Map<String, String> IN_METRICS = new TreeMap<>(Map.of(
            MemberQuotas.METRIC,
            Setting.QUOTA_BACKEND_BYTES.flag(),
            "go_gc_gogc_percent",
            "GOGC",
            "go_gc_gomemlimit_bytes",
            "GOMEMLIMIT"));

    private static final Pattern PUBLIC_KEY = Pattern.compile(",pub-key=([^,]+)");
    private static final Pattern UNCHANGED_KEY = Pattern.compile("(?s)^unchanged\n.*?BEGIN PUBLIC KEY-+([^-]+)");

    private static final Pattern HOOK = Pattern.compile("(?m)^\\s*(Exec(StartPre|Stop)|#!)|\\brm ");

    private record Pages(List<String> arguments, Metrics metrics) {}

    private SettingsProbe() {}

    /** Empty if neither a process nor files can be seen on the host. */
    static Optional<ObservedSettings> onHost(NodeLayout layout) throws InterruptedException {
        Node node = layout.node();
        Optional<ServiceStatus.Running> process = node.status().process().filter(found -> found.pid() > 0);
        Optional<ObservedSettings> running =
                process.isPresent() ? ofProcess(node, process.get().pid()) : Optional.empty();
        try {
            Optional<WrittenSettings> files = layout.runtime()
                    .definitions()
                    .texts(layout)
                    .map(texts -> new WrittenSettings(texts, node.version()));
            List<SettingEntry> unread = files.isPresent() ? unread(node, files.get()) : List.of();
            List<HostFact> hooks = files.isPresent() ? hooks(node, files.get().texts()) : List.of();
            return files.map(written -> withFiles(running.orElseGet(() -> stopped(node, written)), written)
                            .with(unread)
                            .withFaults(hooks))
                    .or(() -> running);
        } catch (OperatorException e) {
            if (running.isPresent()) {
                return running.map(found -> new ObservedSettings(
                        found.member(),
                        found.version(),
                        found.entries(),
                        found.complete(),
                        e.failure().what(),
                        found.faults()));
            }
            throw e;
        }
    }

    /** The settings in the usual files, if the unit reads none of them and gives etcd no address either. */
    private static List<SettingEntry> unread(Node node, WrittenSettings written) throws InterruptedException {
        List<SettingEntry> entries = new ArrayList<>();
        if (!written.mentions(Setting.LISTEN_CLIENT_URLS.flag())) {
            for (Path file : node.files()
                    .stats(node.runtime().installation().commonConfigurations())
                    .keySet()) {
                entries.addAll(written.unread(file, FileText.of(node.files().read(file))));
            }
        }
        return entries;
    }

    /** Most units run nothing but etcd, and need no further command on the host. */
    private static List<HostFact> hooks(Node node, MemberTexts texts) throws InterruptedException {
        boolean any = texts.ownersFiles().stream().map(texts::text).anyMatch(HOOK.asPredicate());
        return any ? UnitHook.problems(node) : List.of();
    }

    private static ObservedSettings stopped(Node node, WrittenSettings written) {
        return new ObservedSettings(node.name(), node.version(), written.effective(), Coverage.OPTIONS, "");
    }

    private static ObservedSettings withFiles(ObservedSettings member, WrittenSettings written) {
        List<SettingEntry> unwritten = member.entries().stream()
                .filter(entry -> entry.status() == SettingEntry.Status.IN_EFFECT && entry.isShared())
                .map(SettingEntry::setting)
                .filter(setting -> Setting.ofFlag(setting).isPresent() && !written.mentions(setting))
                .flatMap(setting -> member.byDefault(setting).stream())
                .map(entry -> entry.with(
                        SettingEntry.Status.PENDING, "its files do not have the value that etcd was started with"))
                .toList();
        return member.with(written.missingFrom(member.entries())).with(unwritten);
    }

    /** Empty if the process has exited, which a crashing one can do between two reads. */
    static Optional<ObservedSettings> ofProcess(Node node, long pid) throws InterruptedException {
        List<String> lines =
                node.run(PROCESS.reads(pid).unremembered()).orThrow().lines();
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        var process = new ProcessSettings(
                after("argument ", lines).toList(), ServiceStatus.facts(after("variable ", lines)), node.version());
        List<SettingEntry> entries = new ArrayList<>(process.entries());
        boolean complete = true;
        if (process.configurationFile().isPresent()) {
            String file = process.configurationFile().get();
            String answer = node.run(PROCESS.reads(pid, file)).orThrow().text();
            if (answer.isEmpty()) {
                return Optional.empty();
            }
            complete = answer.startsWith("unchanged\n");
            for (SettingEntry entry : process.entriesOfFile(answer.substring(answer.indexOf('\n') + 1))) {
                entries.add(complete ? entry : entry.with(SettingEntry.Status.UNCONFIRMED, ""));
            }
            if (!complete) {
                entries.add(new SettingEntry("config-file", file, file, SettingEntry.Status.UNCONFIRMED, ""));
            }
        }
        entries.addAll(tokenKeys(node, pid, entries));

        return Optional.of(new ObservedSettings(
                node.name(),
                node.version(),
                entries,
                complete ? Coverage.OPTIONS_AND_ENVIRONMENT : Coverage.NONE,
                "",
                ProcessFaults.in(lines)));
    }

    /** Members reject each other's tokens if the same path has different keys. A private key is never read. */
    static List<SettingEntry> tokenKeys(Node node, long pid, List<SettingEntry> entries) throws InterruptedException {
        List<SettingEntry> keys = new ArrayList<>();
        for (SettingEntry entry : entries) {
            Matcher file = PUBLIC_KEY.matcher(entry.value());
            if (entry.setting().equals("auth-token")
                    && entry.status() == SettingEntry.Status.IN_EFFECT
                    && file.find()) {
                Matcher key = UNCHANGED_KEY.matcher(
                        node.run(PROCESS.reads(pid, file.group(1))).text());
                if (key.find()) {
                    String hash = Sha256.of(key.group(1).replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8));
                    keys.add(SettingEntry.inEffect(
                            ObservedSettings.TOKEN_KEY, file.group(1), "fingerprint " + hash.substring(0, 12)));
                }
            }
        }
        return keys;
    }

    static Stream<String> after(String prefix, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()));
    }

    /** @param hosts what {@link #onHost} has found for each of {@code layouts} */
    static SettingComparison of(
            AssessedCluster assessed,
            EndpointAnswers endpoints,
            List<NodeLayout> layouts,
            Map<String, HostReply<Optional<ObservedSettings>>> hosts)
            throws InterruptedException {
        return new SettingComparison(
                members(
                        hosts,
                        endpoints.state(),
                        assessed.client(),
                        assessed.settings().timeouts().dial()),
                PeerProbes.urls(layouts, MemberUrls::advertisePeers));
    }

    private static List<ObservedSettings> members(
            Map<String, HostReply<Optional<ObservedSettings>>> hosts,
            Optional<ClusterState> state,
            Optional<EtcdClient> client,
            Duration deadline)
            throws InterruptedException {
        Map<String, ObservedSettings> members = new TreeMap<>();
        hosts.forEach(
                (name, answer) -> answer.value().flatMap(found -> found).ifPresent(found -> members.put(name, found)));
        List<MemberState> answering = state.filter(found -> client.isPresent() && !found.behindProxy()).stream()
                .flatMap(found -> found.members().stream())
                .filter(member -> member.status().isPresent())
                .toList();
        List<Reply<Pages>> replies = EndpointQuery.ask(
                answering.stream()
                        .map(member -> member.endpoint().orElseThrow())
                        .toList(),
                deadline,
                at -> pages(client.orElseThrow(), at));
        for (int index = 0; index < answering.size(); index++) {
            MemberState member = answering.get(index);
            String problem =
                    hosts.containsKey(member.name()) ? hosts.get(member.name()).problem() : "";
            Pages pages = replies.get(index).value().orElse(new Pages(List.of(), Metrics.NONE));
            Optional.ofNullable(members.get(member.name()))
                    .or(() -> ofArguments(member, pages.arguments(), problem))
                    .ifPresent(found -> members.put(member.name(), withMetrics(found, pages.metrics())));
        }
        return List.copyOf(members.values());
    }

    private static Pages pages(EtcdClient client, Endpoint endpoint) {
        Metrics metrics = Metrics.parse(client.metrics(endpoint), List.copyOf(IN_METRICS.keySet()));
        try {
            List<String> command = client.page(endpoint, "/debug/vars").stream()
                    .flatMap(page -> after("\"cmdline\":", page.lines().toList()))
                    .flatMap(list -> JsonReader.values(
                            list.replaceFirst(",$", ""),
                            fault -> OperatorException.of(ExitCode.ERROR, fault.description()))
                            .stream())
                    .flatMap(list -> list.texts().stream())
                    .toList();
            boolean embedded = command.isEmpty() || !command.getFirst().matches("(.*/)?etcd[^/]*");
            return new Pages(embedded ? List.of() : command.subList(1, command.size()), metrics);
        } catch (OperatorException _) {
            return new Pages(List.of(), metrics); // the port for the metrics does not serve this page
        }
    }

    /** A member whose addresses are flags is taken to have all its options as flags. */
    private static Optional<ObservedSettings> ofArguments(MemberState member, List<String> arguments, String problem) {
        return member.status()
                .flatMap(status -> EtcdVersion.parse(status.version()))
                .map(version -> {
                    List<SettingEntry> entries = new ProcessSettings(arguments, Map.of(), version).entries();
                    boolean byFlags = entries.stream()
                            .anyMatch(entry -> entry.setting().equals(Setting.LISTEN_CLIENT_URLS.flag())
                                    && entry.status() == SettingEntry.Status.IN_EFFECT);
                    return new ObservedSettings(
                            member.name(), version, entries, byFlags ? Coverage.OPTIONS : Coverage.NONE, problem);
                });
    }

    private static ObservedSettings withMetrics(ObservedSettings member, Metrics metrics) {
        ObservedSettings all = member;
        for (Map.Entry<String, String> metric : IN_METRICS.entrySet()) {
            Optional<Long> value = metrics.value(metric.getKey()).map(Double::longValue);
            // GOGC=off is reported as a huge number
            if (value.isPresent()
                    && (value.get() < Long.MAX_VALUE || metric.getValue().equals("GOMEMLIMIT"))) {
                all = all.reporting(
                        metric.getValue(),
                        value.get() == Long.MAX_VALUE ? "off" : value.get().toString());
            }
        }
        return all;
    }
}
