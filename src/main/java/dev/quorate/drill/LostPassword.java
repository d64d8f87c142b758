package dev.quorate.drill;

import dev.quorate.etcd.Access;
import dev.quorate.etcd.EtcdClient;
import dev.quorate.plan.Stage;
import dev.quorate.plan.Step;
import dev.quorate.provision.node.RunningCluster;
import dev.quorate.x509.CertificateAuthority;
import java.util.List;

/** Authentication is enabled with one user, root, whose password the operator does not know. */
record LostPassword() implements Disaster {

    private static final String ROOT = DrillLogin.ROOT;

    @Override
    public Stage check(DrillContext drill) {
        Step unused = new CheckRequirement(
                drill.name(),
                () -> hasNoRoot(drill.cluster().etcd()),
                "this drill creates and deletes the user and the role root, but one of them exists",
                "use a cluster without authentication");
        return Stage.oneByOne(List.of(drill.checkAuthorityKey(), unused), step -> step);
    }

    private static boolean hasNoRoot(RunningCluster etcd) {
        try (EtcdClient client = etcd.connect()) {
            return !client.access().users().names().contains(ROOT)
                    && !client.access().roles().names().contains(ROOT);
        }
    }

    @Override
    public List<Stage> cause(DrillContext drill) {
        return List.of(drill.calling(
                "enable authentication", "with only the user root; all other clients are refused", client -> {
                    CertificateAuthority authority =
                            drill.cluster().pki().authority(drill.tools().passphrases());
                    String password = new DrillLogin(drill.cluster().home())
                            .create(authority, drill.cluster().pki().authorityChain());
                    client.access().addUser(ROOT, password);
                    client.access().addRole(ROOT);
                    client.access().grantRole(ROOT, ROOT);
                    client.access().enable();
                }));
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        DrillLogin login = new DrillLogin(drill.cluster().home());
        Step disable =
                DrillStep.once("disable authentication", drill.name(), "and delete the user and the role root", () -> {
                    RunningCluster etcd = drill.cluster().etcd();
                    try (EtcdClient client = etcd.clients().connect(login.applyTo(etcd.settings()))) {
                        disable(client.access());
                    }
                });
        return List.of(Stage.of(disable).onlyIf(login.exists()));
    }

    private static void disable(Access access) {
        access.disable();
        if (access.users().names().contains(ROOT)) {
            access.deleteUser(ROOT);
        }
        if (access.roles().names().contains(ROOT)) {
            access.deleteRole(ROOT);
        }
    }
}
