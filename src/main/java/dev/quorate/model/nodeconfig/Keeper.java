package dev.quorate.model.nodeconfig;

/** What starts and stops an etcd that systemd does not run directly. */
public enum Keeper {
    KUBELET("kubelet", "a static pod, as kubeadm makes them"),
    DOCKER("docker", "a container of docker"),
    PODMAN("podman", "a container of podman"),
    CONTAINERD("containerd", "a container of containerd"),
    SUPERVISORD("supervisord", "a program of supervisord");

    private final String word;
    private final String kind;

    Keeper(String word, String kind) {
        this.word = word;
        this.kind = kind;
    }

    public String word() {
        return word;
    }

    /** A description of the etcd it runs, for messages. */
    public String kind() {
        return kind;
    }
}
