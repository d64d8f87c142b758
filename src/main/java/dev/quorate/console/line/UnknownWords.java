package dev.quorate.console.line;

import dev.quorate.kernel.command.Flag;
import java.util.List;

/** Decides what to do with a word that matches no command or flag. */
interface UnknownWords {

    /** Refuses unknown words, for lines that are about to run. */
    UnknownWords REFUSED = new UnknownWords() {
        @Override
        public CommandNode command(CommandNode group, Word word, List<CommandNode> candidates) throws BindException {
            throw candidates.isEmpty()
                    ? BindFaults.unknownCommand(group, word)
                    : BindFaults.ambiguousCommand(group, word, candidates);
        }

        @Override
        public Flag<?> flag(CommandNode node, Word word, String name) throws BindException {
            throw BindFaults.unknownFlag(node, word, name);
        }
    };

    /**
     * The command or group to continue with after {@code word}. Returning {@code group} itself skips the word.
     *
     * @param candidates the commands that begin with {@code word}; none or several
     */
    CommandNode command(CommandNode group, Word word, List<CommandNode> candidates) throws BindException;

    /** The flag to use for {@code name}, which includes its dashes. */
    Flag<?> flag(CommandNode node, Word word, String name) throws BindException;
}
