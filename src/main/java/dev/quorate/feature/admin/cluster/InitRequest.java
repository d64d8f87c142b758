package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ReplayNotes;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.Example;
import dev.quorate.model.spec.source.HostTable;
import dev.quorate.model.spec.source.Imported;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code cluster init} is to create, from its flags or from answers at the terminal.
 *
 * @param members empty to keep those of the example
 */
record InitRequest(String name, List<NodeSpec> members, Optional<Example> like) {

    static InitRequest of(Invocation invocation, NewCluster newCluster) {
        InitQuestions questions = new InitQuestions(invocation);
        Optional<Example> like = invocation.get(ClusterFlags.LIKE);
        String name = name(invocation, questions, like);
        newCluster.requireFree(invocation, name);
        List<NodeSpec> members = invocation.get(ClusterFlags.MEMBERS).stream()
                .map(InitRequest::member)
                .toList();
        if (members.isEmpty() && like.isEmpty()) {
            members = asked(invocation, questions);
        }
        return new InitRequest(name, members, like);
    }

    private static String name(Invocation invocation, InitQuestions questions, Optional<Example> like) {
        return invocation
                .get(ClusterFlags.NEW_NAME)
                .or(() -> like.map(example -> example.spec().name()))
                .orElseGet(() -> {
                    requirePerson(
                            invocation,
                            "the new cluster has no name",
                            "specify a name: cluster init NAME --member etcd1=10.0.0.1 ...");
                    return questions.name();
                });
    }

    private static List<NodeSpec> asked(Invocation invocation, InitQuestions questions) {
        String hint = "specify the members with --member etcd1=10.0.0.1 --member etcd2=10.0.0.2 ..., or use"
                + " --like distro-package to copy the members of an example";
        requirePerson(invocation, "the new cluster has no members", hint);
        List<NodeSpec> members = questions.members();
        if (members.isEmpty()) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "the new cluster has no members", hint);
        }
        return members;
    }

    private static void requirePerson(Invocation invocation, String what, String hint) {
        if (!invocation.interactive()) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, what, hint);
        }
    }

    private static NodeSpec member(String text) {
        return HostTable.member(text)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "invalid member \"" + text + "\"",
                        "use the form etcd1=10.0.0.1, or etcd1=10.0.0.1@HOST if SSH must connect to HOST"));
    }

    String heading() {
        return "The cluster " + name + "."
                + like.map(example -> "\nIts settings are based on example " + example.word() + ".")
                        .orElse("");
    }

    /** Asks at the terminal for what a new cluster needs. */
    private record InitQuestions(Invocation invocation) {

        String name() {
            String name = invocation.readLine("name of the cluster [prod]: ").strip();
            String chosen = name.isEmpty() ? "prod" : name;
            ReplayNotes.current().addWords(List.of(chosen));
            return chosen;
        }

        private static List<String> flagOf(NodeSpec member) {
            String host = member.host().map("@"::concat).orElse("");
            return List.of("--member", member.name() + "=" + member.address() + host);
        }

        private void take(NodeSpec member, List<NodeSpec> members) {
            for (NodeSpec before : members) {
                if (before.name().equals(member.name()) || before.address().equals(member.address())) {
                    invocation.note("member " + before.name() + " with address " + before.address()
                            + " was already entered; each member needs a unique name and a unique address");
                    return;
                }
            }
            members.add(member);
        }

        /** Reads members until an empty line. A table can be pasted. */
        List<NodeSpec> members() {
            invocation.note("enter one member per line as NAME ADDRESS [HOST], where HOST is the SSH host; enter an"
                    + " empty line to finish");
            List<NodeSpec> members = new ArrayList<>();
            while (true) {
                String text = invocation.readLine("member " + (members.size() + 1) + ": ");
                if (text.isBlank()) {
                    members.forEach(member -> ReplayNotes.current().addWords(flagOf(member)));
                    return members;
                }
                Imported result = HostTable.parse(text);
                if (result.members().isEmpty()) {
                    invocation.note("\"" + text.strip() + "\" does not have the form \"NAME ADDRESS [HOST]\"");
                }
                result.members().forEach(member -> take(member, members));
            }
        }
    }
}
