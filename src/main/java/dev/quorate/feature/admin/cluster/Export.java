package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;

/** The formats in which a cluster can be exported for other tools. */
enum Export {
    /** The {@code etcd.external} section of kubeadm's configuration. */
    KUBEADM {
        @Override
        String write(ClusterSpec spec, EtcdSettings.Tls tls) {
            return KubeadmStanza.of(spec);
        }
    },
    /** The {@code ETCDCTL_*} variables for a shell. */
    ENVIRONMENT {
        @Override
        String write(ClusterSpec spec, EtcdSettings.Tls tls) {
            return EtcdctlFiles.of(spec, tls).environment();
        }
    },
    /** Shell functions: one for the whole cluster and one for each member. */
    ALIASES {
        @Override
        String write(ClusterSpec spec, EtcdSettings.Tls tls) {
            return EtcdctlFiles.of(spec, tls).aliases();
        }
    },
    /** An Ansible inventory. */
    ANSIBLE {
        @Override
        String write(ClusterSpec spec, EtcdSettings.Tls tls) {
            return HostLists.ansible(spec);
        }
    },
    /** {@code Host} blocks for {@code ~/.ssh/config}. */
    SSH_CONFIG {
        @Override
        String write(ClusterSpec spec, EtcdSettings.Tls tls) {
            return HostLists.sshConfig(spec);
        }
    };

    /** @param tls the files that an operator's client uses */
    abstract String write(ClusterSpec spec, EtcdSettings.Tls tls);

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
}
