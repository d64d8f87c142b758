package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Access;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.change.operation.RootCertificate;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import java.util.List;

/** Authentication is enabled with one user, root, whose password the operator does not know. */
record LostPassword() implements Disaster {

    private static final String ROOT = RootCertificate.USER;

    @Override
    public Stage check(DrillContext drill) {
        Step unused = new CheckRequirement(
                drill.name(),
                () -> hasNoRoot(drill.cluster().etcd()),
                "this drill creates and deletes the user root and the role root, but one of them already exists",
                "choose a cluster without authentication");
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
                    drill.cluster()
                            .pki()
                            .authority(drill.tools().passphrases()); // without its key, drill end cannot log in
                    String password = login(drill).create();
                    client.access().addUser(ROOT, password);
                    client.access().addRole(ROOT);
                    client.access().grantRole(ROOT, ROOT);
                    client.access().enable();
                }));
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        DrillLogin login = login(drill);
        Step disable =
                DrillStep.once("disable authentication", drill.name(), "and delete the user and the role root", () -> {
                    RunningCluster etcd = drill.cluster().etcd();
                    login.use(etcd.clients(), etcd.settings(), client -> disable(client.access()));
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

    private static DrillLogin login(DrillContext drill) {
        return new DrillLogin(
                drill.cluster().clusterDirectory(),
                drill.cluster().pki(),
                drill.tools().passphrases());
    }
}
