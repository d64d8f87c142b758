package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.session.Connections;
import java.util.List;
import java.util.Optional;

/** The command {@code tree}. */
record TreeCommands(Connections connections) implements CommandGroup {

    private static final Argument<Optional<String>> PREFIX =
            Argument.optional("prefix", ValueTypes.KEY, "key prefix to show (default: all keys)");
    private static final Flag<Integer> DEPTH = Flag.value("depth", ValueTypes.COUNT, 8, "maximum number of levels");
    private static final Flag<Integer> LINES = Flag.value("lines", ValueTypes.COUNT, 40, "maximum number of lines");
    private static final Flag<Boolean> LIST =
            Flag.bool("list", "lists only one level, as ls does at a terminal (up to 1,000 lines by default)");
    private static final int LINES_OF_LIST = 1_000;

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("tree", "Shows the keys below a prefix as a tree, with their number and size")
                .group("Keys")
                .answeredByMembers()
                .details("""
                                The prefixes with the most data are expanded first, so the tree shows what fills the database. Sizes are estimated from a few values of each prefix. The command works without a quorum.

                                  tree
                                  tree /registry/ --depth 2
                                """)
                .arguments(PREFIX)
                .flags(DEPTH, LINES, LIST)
                .runs(this::tree));
    }

    private void tree(Invocation invocation) throws InterruptedException {
        Bytes prefix = Bytes.of(invocation.get(PREFIX).orElse(""));
        Keys keys = connections.client().keys();
        invocation.print(
                invocation.get(LIST)
                        ? KeyListView.of(keys, prefix, invocation.given(LINES) ? invocation.get(LINES) : LINES_OF_LIST)
                        : new KeyTreeView(KeyTree.of(keys, prefix, invocation.get(DEPTH), invocation.get(LINES))));
    }
}
