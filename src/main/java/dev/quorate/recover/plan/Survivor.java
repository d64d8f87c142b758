package dev.quorate.recover.plan;

import dev.quorate.datadir.DataDirectory;
import dev.quorate.provision.node.Node;

/** A member whose data can still be read. */
record Survivor(Node node, DataDirectory data) {

    /** How much it has: {@code etcd1 has the log up to index 812 of term 4, revision 795}. */
    String described() {
        return "%s has the log up to index %d of term %d, revision %s"
                .formatted(node.name(), data.lastIndex(), data.lastTerm(), data.reachedRevision());
    }
}
