package dev.quorate.cluster.shared;

import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The journal of unfinished operations in a record. Its commands are shown as advice, so they can only be those that continue or abandon one. */
final class SharedOperations {

    private static final Pattern COMMAND = Pattern.compile(
            "(cluster (up|abort|resume|restart|upgrade|downgrade|grow|shrink|migrate)|member replace|pki rotate-ca)"
                    + "( (--member|--host|--park|--until-step|--new-keys|[\\w:][\\w.:=-]*)){1,40}");

    private SharedOperations() {}

    static String filtered(String journal, String cluster) {
        return map(
                journal,
                operation -> withCommands(
                        withoutCount(operation),
                        command -> command.isEmpty() || COMMAND.matcher(command).matches()
                                ? command
                                : "recover " + cluster));
    }

    /** While an operation runs, the record is not written again for each member that it has finished with. */
    private static UnfinishedOperation withoutCount(UnfinishedOperation operation) {
        UnfinishedOperation.Progress progress = operation.progress();
        if (progress.state() != UnfinishedOperation.State.RUNNING) {
            return operation;
        }
        return operation.withCompleted(List.of());
    }

    /** The name of the cluster is the last argument of each command. */
    static String renamed(String journal, String from, String to) {
        return map(
                journal,
                operation -> withCommands(
                        operation,
                        command -> command.replaceFirst(
                                "^(.* )" + Pattern.quote(from) + "(?= |$)", "$1" + Matcher.quoteReplacement(to))));
    }

    private static UnfinishedOperation withCommands(UnfinishedOperation operation, UnaryOperator<String> change) {
        return operation
                .continuedBy(change.apply(operation.commands().toContinue()))
                .abandonedBy(change.apply(operation.commands().toAbandon()));
    }

    private static String map(String journal, UnaryOperator<UnfinishedOperation> change) {
        return OperationJournal.text(journal.lines()
                .flatMap(line -> OperationJournal.parse(line).stream())
                .map(change)
                .toList());
    }
}
