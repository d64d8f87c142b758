package dev.quorate.drill;

import dev.quorate.nodeconfig.Setting;
import dev.quorate.plan.Step;
import dev.quorate.provision.node.Node;
import java.nio.file.Path;

/**
 * The data of a member, moved to where etcd does not look. It stays inside the data directory: a repair that gives the member
 * other data moves that directory aside as a whole, so outdated data is never put back.
 */
record HiddenData(Node node) {

    private Path place() {
        return node.dataDirectory().resolve(".drill-member");
    }

    boolean exists() throws InterruptedException {
        return node.host().files().stat(place()).isPresent();
    }

    Step check() {
        return new CheckRequirement(
                node.name(),
                () -> node.settings().path(Setting.WAL_DIR).isEmpty() && !exists(),
                "this drill needs a member without wal-dir and without " + place(),
                "choose another drill: drill list");
    }

    Step hide() {
        return DrillStep.once(
                "move data aside",
                node.name(),
                "to " + place().getFileName() + " in its data directory",
                () -> node.host().files().rename(node.data(), place()));
    }

    /** Leaves a member alone that has other data by now. */
    Step putBack() {
        return new DrillStep(
                "put data back",
                node.name(),
                "from " + place().getFileName() + " in its data directory",
                () -> exists() && node.host().files().stat(node.data()).isEmpty(),
                () -> node.host().files().rename(place(), node.data()));
    }
}
