package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.application.Application;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The formats in which a cluster can be exported for other tools. */
enum Export {
    /** The {@code etcd.external} section of kubeadm's configuration. */
    KUBEADM,
    /** The {@code ETCDCTL_*} variables for a shell. */
    ENVIRONMENT,
    /** Shell functions: one for the whole cluster and one for each member. */
    ALIASES,
    /** An Ansible inventory. */
    ANSIBLE,
    /** {@code Host} blocks for {@code ~/.ssh/config}. */
    SSH_CONFIG,
    /** The section {@code etcd3} of Patroni's configuration. */
    PATRONI,
    /** The storage block of Vault's configuration. */
    VAULT;

    /** @param notes what the operator must still do */
    record Result(String text, List<String> notes) {
        Result(String text) {
            this(text, List.of());
        }
    }

    /**
     * @param tls the files that an operator's client uses
     * @param certificate the name of an application's certificate, if that is not the name of the application
     */
    Result write(ClusterSpec spec, Supplier<EtcdSettings.Tls> tls, PkiStore store, Optional<String> certificate) {
        if (certificate.isPresent() && this != PATRONI && this != VAULT) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--certificate applies only to the formats patroni and vault",
                    "omit --certificate");
        }
        certificate.ifPresent(store::require);
        Function<Application, ApplicationSettings> settings =
                application -> new ApplicationSettings(application, spec, store, certificate.orElse(application.id()));
        return switch (this) {
            case KUBEADM -> new Result(KubeadmStanza.of(spec));
            case ENVIRONMENT -> new Result(EtcdctlFiles.of(spec, tls.get()).environment());
            case ALIASES -> new Result(EtcdctlFiles.of(spec, tls.get()).aliases());
            case ANSIBLE -> new Result(HostLists.ansible(spec));
            case SSH_CONFIG -> new Result(HostLists.sshConfig(spec));
            case PATRONI -> result(settings.apply(Application.PATRONI), ApplicationSettings::asPatroniSection);
            case VAULT -> result(settings.apply(Application.VAULT), ApplicationSettings::asVaultBlock);
        };
    }

    private static Result result(ApplicationSettings settings, Function<ApplicationSettings, String> syntax) {
        return new Result(syntax.apply(settings), settings.notes());
    }

    /**
     * The kubeadm configuration that connects a Kubernetes control plane to the cluster. The paths are kubeadm's own
     * defaults.
     */
    private static final class KubeadmStanza {

        static String of(ClusterSpec spec) {
            MemberUrls urls = new MemberUrls(spec);
            boolean secured = spec.tls().clients().needsCertificate();
            String heading = """
                    # Add this section to the ClusterConfiguration of kubeadm. Copy the CA certificate, a client certificate
                    # and its key to these paths on each control plane node.
                    """;
            StringBuilder text = new StringBuilder(secured ? heading : "").append("""
                    etcd:
                      external:
                        endpoints:
                    """);
            spec.members()
                    .forEach(member -> text.append("      - ")
                            .append(urls.advertiseClients(member))
                            .append('\n'));
            if (!secured) {
                return text.toString();
            }
            return text + """
                        caFile: /etc/kubernetes/pki/etcd/ca.crt
                        certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
                        keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
                    """.indent(0);
        }
    }

    /**
     * Shell files that let etcdctl find the cluster from any directory, as all paths are absolute.
     *
     * @param flags the values of etcdctl's flags for TLS, by name
     */
    private record EtcdctlFiles(ClusterSpec spec, Map<String, String> flags) {

        static EtcdctlFiles of(ClusterSpec spec, EtcdSettings.Tls tls) {
            if (spec.tls().clients() == TlsMode.MUTUAL && tls.certificate().isEmpty()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "cluster " + spec.name() + " has no client certificate",
                        "add a client to certificates.clients in the cluster file");
            }
            Map<String, String> flags = new LinkedHashMap<>();
            tls.caCertificate()
                    .ifPresent(file -> flags.put("cacert", file.toAbsolutePath().toString()));
            tls.certificate()
                    .ifPresent(file -> flags.put("cert", file.toAbsolutePath().toString()));
            tls.key().ifPresent(file -> flags.put("key", file.toAbsolutePath().toString()));
            if (tls.skipVerify()) {
                flags.put("insecure-skip-tls-verify", "true");
            }
            return new EtcdctlFiles(spec, flags);
        }

        private static String variable(String flag) {
            return "ETCDCTL_" + flag.toUpperCase(Locale.ROOT).replace('-', '_');
        }

        private String forEachFlag(BinaryOperator<String> text) {
            return flags.entrySet().stream()
                    .map(flag -> text.apply(flag.getKey(), flag.getValue()))
                    .collect(Collectors.joining());
        }

        String environment() {
            return "# etcdctl settings for the cluster " + spec.name()
                    + ". Load this file with: . FILE\nexport ETCDCTL_API=3\n"
                    + export("ETCDCTL_ENDPOINTS", endpoints(spec.members()))
                    + forEachFlag((flag, value) -> export(variable(flag), value));
        }

        private static String export(String name, String value) {
            return "export " + name + "=" + quoted(value) + "\n";
        }

        /**
         * Shell functions, because aliases do not work in scripts: {@code etcdctl_cluster}, {@code etcdctl_node1} and so
         * on.
         */
        String aliases() {
            StringBuilder text = new StringBuilder("# etcdctl functions for the cluster " + spec.name()
                    + " and for each member. Load this file with: . FILE\n");
            text.append(function("etcdctl_cluster", spec.members()));
            for (int index = 0; index < spec.members().size(); index++) {
                NodeSpec member = spec.members().get(index);
                text.append("\n# ").append(member.name()).append('\n');
                text.append(function("etcdctl_node" + (index + 1), List.of(member)));
            }
            return text.toString();
        }

        /**
         * Runs etcdctl in a subshell without the variables, as it refuses a flag whose variable is also set (etcd#12222).
         */
        private String function(String name, List<NodeSpec> members) {
            return """
                    %s() (
                      unset ETCDCTL_ENDPOINTS%s
                      ETCDCTL_API=3 etcdctl --endpoints=%s%s "$@"
                    )
                    """.formatted(
                            name,
                            forEachFlag((flag, _) -> " " + variable(flag)),
                            quoted(endpoints(members)),
                            forEachFlag((flag, value) -> " \\\n    --" + flag + "=" + quoted(value)));
        }

        private String endpoints(List<NodeSpec> members) {
            MemberUrls urls = new MemberUrls(spec);
            return members.stream().map(urls::advertiseClients).collect(Collectors.joining(","));
        }

        private static String quoted(String word) {
            return ShellCommand.reads(word).line();
        }
    }
}
