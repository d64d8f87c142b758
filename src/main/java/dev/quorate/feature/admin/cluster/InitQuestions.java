package dev.quorate.feature.admin.cluster;

import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.source.HostTable;
import dev.quorate.model.spec.source.Imported;
import java.util.ArrayList;
import java.util.List;

/** Asks at the terminal for what a new cluster needs. */
final class InitQuestions {

    private final Invocation line;

    InitQuestions(Invocation line) {
        this.line = line;
    }

    String name() {
        String name = line.readLine("name of the cluster [prod]: ").strip();
        return name.isEmpty() ? "prod" : name;
    }

    private void take(NodeSpec member, List<NodeSpec> members) {
        for (NodeSpec before : members) {
            if (before.name().equals(member.name()) || before.address().equals(member.address())) {
                line.note("there is " + before.name() + " " + before.address() + " already: each needs a name and an "
                        + "address of its own");
                return;
            }
        }
        members.add(member);
    }

    /** Reads members until an empty line. A table can be pasted. */
    List<NodeSpec> members() {
        line.note("members, one per line: NAME ADDRESS [HOST], where HOST is what SSH connects to; finish with an empty"
                + " line");
        List<NodeSpec> members = new ArrayList<>();
        while (true) {
            String text = line.readLine("member " + (members.size() + 1) + ": ");
            if (text.isBlank()) {
                return members;
            }
            Imported result = HostTable.parse(text);
            if (result.members().isEmpty()) {
                line.note("\"" + text.strip() + "\" is not \"NAME ADDRESS [HOST]\"");
            }
            result.members().forEach(member -> take(member, members));
        }
    }
}
