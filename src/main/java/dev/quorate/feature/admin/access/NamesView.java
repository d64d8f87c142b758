package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.Access.Names;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A list of users or roles.
 *
 * @param kind {@code user} or {@code role}
 */
record NamesView(String kind, Names names) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("header", HeaderView.tree(names.header()))
                .putUnlessEmpty(kind + "s", names.names().stream().map(Tree::of).toList())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of(kind), names.names().stream().map(List::of).toList());
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public void lines(LineSink out) {
        names.names().forEach(out::line);
    }

    /** etcdctl supports this format only for roles. */
    @Override
    public void fields(LineSink out) {
        HeaderView.fields(names.header(), out);
        String title = kind.equals("role") ? "\"Roles\" :" : "\"Users\" :";
        out.line(title
                + names.names().stream().map(name -> " " + GoText.quote(name)).collect(Collectors.joining()));
    }

    @Override
    public void protobuf(LineSink out) {
        out.write(protobuf(names).toArray());
    }

    /** The encoding of every response that is a list of names. */
    static ProtobufMessage protobuf(Names names) {
        var message = new ProtobufMessage().message(1, HeaderView.protobuf(names.header()));
        names.names().forEach(name -> message.text(2, name));
        return message;
    }
}
