package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.MemberList;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.GoText;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.view.HeaderView;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Formats members in the same way for every response about the membership. */
final class MemberText {

    private static final List<String> COLUMNS =
            List.of("ID", "status", "name", "peer addrs", "client addrs", "is learner");

    private MemberText() {}

    static List<Tree> of(List<Member> members) {
        return members.stream().map(MemberText::of).toList();
    }

    static Tree of(Member member) {
        return Tree.fields()
                .putUnsignedUnlessZero("ID", member.id())
                .putUnlessEmpty("name", member.name())
                .putUnlessEmpty("peerURLs", texts(member.peerUrls()))
                .putUnlessEmpty("clientURLs", texts(member.clientUrls()))
                .putIfTrue("isLearner", member.learner())
                .build();
    }

    static ProtobufMessage protobuf(Member member) {
        var message = new ProtobufMessage().number(1, member.id()).text(2, member.name());
        member.peerUrls().forEach(url -> message.element(3, url.getBytes(StandardCharsets.UTF_8)));
        member.clientUrls().forEach(url -> message.element(4, url.getBytes(StandardCharsets.UTF_8)));
        return message.bool(5, member.learner());
    }

    /** The header and the members, as in all responses except the one to {@code member add}. */
    static byte[] protobuf(MemberList list) {
        var message = new ProtobufMessage().message(1, HeaderView.protobuf(list.header()));
        list.members().forEach(member -> message.message(2, protobuf(member)));
        return message.toArray();
    }

    static List<Tree> texts(List<String> urls) {
        return urls.stream().map(Tree::of).toList();
    }

    static Table table(List<Member> members) {
        return new Table(COLUMNS, members.stream().map(MemberText::row).toList());
    }

    static List<String> row(Member member) {
        return new Cells()
                .text(member.hexId())
                .text(member.started() ? "started" : "unstarted")
                .text(member.name())
                .text(String.join(",", member.peerUrls()))
                .text(String.join(",", member.clientUrls()))
                .flag(member.learner());
    }

    static void fields(Member member, LineSink out) {
        out.line("\"ID\" : " + HeaderView.id(member.id(), out));
        out.line("\"Name\" : " + GoText.quote(member.name()));
        member.peerUrls().forEach(url -> out.line("\"PeerURL\" : " + GoText.quote(url)));
        member.clientUrls().forEach(url -> out.line("\"ClientURL\" : " + GoText.quote(url)));
        out.line("\"IsLearner\" : " + member.learner());
        out.line("");
    }

    static Tree tree(MemberList list) {
        return Tree.fields()
                .put("header", HeaderView.tree(list.header()))
                .putUnlessEmpty("members", of(list.members()))
                .build();
    }
}
