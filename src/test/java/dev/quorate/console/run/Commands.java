package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.help.HelpCommands;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.CommandCatalog;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A small set of commands shaped like the real ones; what they are asked to do is remembered. */
public final class Commands {

    public enum Order {
        ASCEND,
        DESCEND
    }

    public static final Argument<String> KEY = Argument.required("key", ValueTypes.KEY, "the key");
    public static final Argument<Optional<String>> END = Argument.optional("range_end", ValueTypes.KEY, "end");
    public static final Argument<Optional<String>> VALUE = Argument.optional("value", ValueTypes.DATA, "the value");
    public static final Argument<List<String>> REST = Argument.rest("words", ValueTypes.TEXT, "words");
    public static final Argument<String> NAME = Argument.required("name", ValueTypes.TEXT, "a name");
    static final Argument<Long> REVISION = Argument.required("revision", ValueTypes.INT64, "a revision");
    public static final Flag<Boolean> PREFIX = Flag.bool("prefix", "by prefix");
    public static final Flag<Boolean> KEYS_ONLY = Flag.bool("keys-only", "keys only");
    public static final Flag<Boolean> ALL = Flag.bool("all", "all").shortName('a');
    public static final Flag<Boolean> BRIEF = Flag.bool("brief", "brief").shortName('b');
    public static final Flag<Long> LIMIT =
            Flag.value("limit", ValueTypes.INT64, 10L, "how many").shortName('l');
    public static final Flag<Order> ORDER = Flag.value("order", ValueTypes.choice(Order.class), Order.ASCEND, "order");
    public static final Flag<Long> REV = Flag.value("rev", ValueTypes.INT64, 0L, "revision");
    public static final Flag<List<String>> PEER_URLS = Flag.list("peer-urls", ValueTypes.TEXT, "urls");
    public static final Flag<Boolean> CLUSTER = Flag.bool("cluster", "all members");

    public final List<String> ran = new ArrayList<>();
    private final List<CommandSpec> specs = new ArrayList<>();

    public Commands() {
        add(CommandSpec.named("get", "Gets keys")
                .answeredByMembers()
                .arguments(KEY, END)
                .flags(PREFIX, KEYS_ONLY, LIMIT, ORDER, REV, ALL, BRIEF));
        add(CommandSpec.named("put", "Puts a key").effect(Effect.WRITES).arguments(KEY, VALUE));
        add(CommandSpec.named("del", "Deletes keys")
                .effect(Effect.WRITES)
                .arguments(KEY, END)
                .flags(PREFIX));
        add(CommandSpec.named("watch", "Watches").arguments(REST).flags(PREFIX));
        add(CommandSpec.named("lock", "Locks").arguments(NAME));
        add(CommandSpec.named("lock list", "Lists locks"));
        add(CommandSpec.named("compaction", "Compacts").alias("compact").arguments(REVISION));
        add(CommandSpec.named("completion", "Completes"));
        add(CommandSpec.named("member list", "Lists members").flags(KEYS_ONLY));
        add(CommandSpec.named("member add", "Adds a member").arguments(NAME).flags(PEER_URLS));
        add(CommandSpec.named("member remove", "Removes a member")
                .effect(Effect.DESTROYS)
                .arguments(NAME));
        add(CommandSpec.named("member replace", "Replaces a member").arguments(NAME));
        add(CommandSpec.named("endpoint health", "Tells health").flags(CLUSTER));
        add(CommandSpec.named("snapshot save", "Saves").arguments(NAME));
        add(CommandSpec.named("snapshot status", "Tells").arguments(NAME));
        specs.add(CommandSpec.named("fail", "Fails").arguments(NAME).runs(Commands::fail));
        specs.add(CommandSpec.named("crash", "Crashes").runs(invocation -> {
            throw new IllegalStateException("boom\nsecond line");
        }));
    }

    private void add(CommandSpec.Builder command) {
        specs.add(command.runs(invocation -> ran.add(invocation.command().words())));
    }

    private static void fail(Invocation invocation) {
        throw OperatorException.of(ExitCode.BAD_CONNECTION, "no " + invocation.get(NAME), "try again");
    }

    Commands with(List<CommandSpec> more) {
        specs.addAll(more);
        return this;
    }

    /** Binds by these commands, and {@code help}. */
    public Binder binder() {
        List<Binder> self = new ArrayList<>();
        List<CommandSpec> all = new ArrayList<>(specs);
        all.addAll(new HelpCommands(self::getFirst).commands());
        self.add(new Binder(new CommandCatalog(all)));
        return self.getFirst();
    }
}
