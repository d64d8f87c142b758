package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.model.spec.ClusterSpec;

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
}
