package dev.quorate.console.explain;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.console.line.PositionalWords;
import dev.quorate.console.line.SecretWords;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.console.run.SecretReferences;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CheckedCommand;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueFile;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.session.NamedMembers;
import dev.quorate.session.Session;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The line after {@code explain} or {@code export-as}, and what it would run with. */
record InnerCommand(ParsedCommand parsed, Binder binder, SharedServices shared) {
    /** @throws OperatorException if the words of {@code argument}, the last one of {@code outer}, are not a valid line */
    static ParsedCommand bind(Binder binder, CheckedCommand outer, Argument<List<String>> argument) {
        List<Word> words = PositionalWords.of(outer);
        return binder.bindOrFail(SourceText.inner(
                words.subList(words.size() - outer.get(argument).size(), words.size()), outer.document()));
    }

    /** The current session with the options of the line. References to secrets are not resolved. */
    Session session() {
        return shared.resolver().overlay(shared.sessions().current(), parsed.settings());
    }

    Map<Flag<?>, List<String>> flags() {
        return binder.flagWords(parsed);
    }

    /** The type of each word of its arguments, in order. */
    Map<Word, ValueType<?>> arguments() {
        Map<Word, ValueType<?>> types = new LinkedHashMap<>();
        List<Word> left = parsed.positionals();
        for (Argument<?> argument : parsed.command().arguments()) {
            int taken = argument.takes(left.size());
            left.subList(0, taken).forEach(word -> types.put(word, argument.type()));
            left = left.subList(taken, left.size());
        }
        return types;
    }

    /** The file that is typed in place of a value, as {@code @./FILE}. */
    Optional<Path> valueFile() {
        return arguments().entrySet().stream()
                .filter(word -> word.getValue().completes() == CompletionKind.VALUE)
                .flatMap(word -> ValueFile.named(word.getKey().text(), parsed).stream())
                .findFirst();
    }

    SecretWords secrets() {
        return new SecretWords(binder.catalog(), session().options().secrets());
    }

    /** {@code word} of the line, with {@code ***} in place of a secret. */
    String shown(Word word) {
        return secrets().of(parsed.source()).getOrDefault(word, word.text());
    }

    /** Its endpoints. Asks the cluster if the line names members. */
    List<String> endpoints() throws Exception {
        List<String> names = parsed.get(GlobalOptions.AT);
        return names.isEmpty()
                ? session().etcd().endpoints().stream().map(Endpoint::text).toList()
                : loggedIn(() -> new NamedMembers(shared.sessions(), shared.connections()).of(names));
    }

    /** Asks the cluster for the ID of a member, unless {@code word} is one. */
    String memberId(String word) throws Exception {
        if (word.matches("[0-9a-f]{16}")) {
            return word;
        }
        List<Member> members = loggedIn(
                () -> shared.connections().client().membership().list(false).members());
        return NamedMembers.find(word, members)
                .orElseThrow(() -> NamedMembers.unknown(word, members))
                .hexId();
    }

    private <T> T loggedIn(Callable<T> query) throws Exception {
        ParsedCommand resolved = SecretReferences.in(shared.environment()).resolved(parsed);
        return shared.sessions().under(new InnerCommand(resolved, binder, shared).session(), query::call);
    }
}
