package dev.quorate.adapter.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageOrBuilder;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.trace.CommandTrace;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports requests to the {@link CommandTrace}, if there is one. */
final class TracedRequests {
    private TracedRequests() {}

    static void sent(Rpc<?, ?> rpc, MessageOrBuilder request) {
        CommandTrace.current().ifPresent(trace -> trace.sent(described(rpc, request)));
    }

    /** @throws OperatorException if the line is being traced, so that {@code request} is not sent */
    static void withhold(Rpc<?, ?> rpc, MessageOrBuilder request) {
        Optional<CommandTrace> trace = CommandTrace.current();
        if (trace.isPresent()) {
            trace.get().withheld(described(rpc, request));
            throw OperatorException.of(ExitCode.INVALID_INPUT, rpc.name() + " was not sent");
        }
    }

    private static CommandTrace.Request described(Rpc<?, ?> rpc, MessageOrBuilder request) {
        return new CommandTrace.Request(rpc.name(), fields(request));
    }

    private static String fields(MessageOrBuilder message) {
        return message.getAllFields().entrySet().stream()
                .map(field ->
                        field.getKey().getName() + "=" + text(field.getKey().getName(), field.getValue()))
                .collect(Collectors.joining(" "));
    }

    static String text(String field, Object value) {
        if (field.toLowerCase(Locale.ROOT).contains("password")) {
            return "***";
        }
        return switch (value) {
            case MessageOrBuilder message -> "{" + fields(message) + "}";
            case List<?> items ->
                items.stream().map(item -> text(field, item)).collect(Collectors.joining(", ", "[", "]"));
            case ByteString bytes when field.equals("value") -> "(" + bytes.size() + " bytes)";
            case ByteString bytes -> Quoting.of(bytes.toByteArray());
            case Long id when field.endsWith("ID") || field.equals("lease") -> Long.toHexString(id);
            default -> Quoting.of(value.toString());
        };
    }
}
