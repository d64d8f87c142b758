package dev.quorate.feature.admin.maintenance;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.AlarmList;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.ProtobufMessage;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;
import java.util.Optional;

/** @param header empty if the result combines several responses, as in etcd's client */
record AlarmsView(Optional<ResponseHeader> header, List<Alarm> alarms) implements View {

    private static final ResponseHeader NO_HEADER = new ResponseHeader(0, 0, 0, 0);

    static AlarmsView raised(AlarmList list) {
        return new AlarmsView(Optional.of(list.header()), list.alarms());
    }

    static AlarmsView disarmed(AlarmList list) {
        return new AlarmsView(Optional.empty(), list.alarms());
    }

    @Override
    public Tree tree() {
        Tree.Builder fields = Tree.fields();
        header.ifPresent(present -> fields.put("header", HeaderView.tree(present)));
        return fields.putUnlessEmpty(
                        "alarms", alarms.stream().map(AlarmsView::tree).toList())
                .build();
    }

    private static Tree tree(Alarm alarm) {
        return Tree.fields()
                .putUnsignedUnlessZero("memberID", alarm.memberId())
                .putUnlessZero("alarm", alarm.type().number())
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("member", "alarm"),
                alarms.stream()
                        .map(alarm -> List.of(
                                Long.toHexString(alarm.memberId()), alarm.type().name()))
                        .toList());
    }

    @Override
    public boolean tabular() {
        return true;
    }

    /** Writes alarms in the one-line text format of Go's protobuf library, with blanks as in the given release of etcdctl. */
    @Override
    public void lines(LineSink out) {
        String line = out.compat().since(Compat.V3_7) ? "memberID:%s  alarm:%s" : "memberID:%s alarm:%s ";
        alarms.forEach(alarm -> out.line(line, Long.toUnsignedString(alarm.memberId()), alarm.type()));
    }

    @Override
    public void fields(LineSink out) {
        if (out.compat().since(Compat.V3_6)) {
            HeaderView.fields(header.orElse(NO_HEADER), out);
        } else {
            header.ifPresent(present -> HeaderView.fields(present, out));
        }
        for (Alarm alarm : alarms) {
            out.line("\"MemberID\" : " + HeaderView.id(alarm.memberId(), out));
            out.line("\"AlarmType\" : " + alarm.type());
            out.line("");
        }
    }

    @Override
    public void protobuf(LineSink out) {
        var message = new ProtobufMessage();
        header.ifPresent(present -> message.message(1, HeaderView.protobuf(present)));
        for (Alarm alarm : alarms) {
            var one = new ProtobufMessage()
                    .number(1, alarm.memberId())
                    .number(2, alarm.type().number());
            message.message(2, one);
        }
        out.write(message.toArray());
    }

    @Override
    public Table forPerson(Table table) {
        return alarms.isEmpty() && header.isPresent()
                ? Table.leftAligned(List.of(), List.of()).withCaption("no alarms are active")
                : table;
    }
}
