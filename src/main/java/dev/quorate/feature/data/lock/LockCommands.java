package dev.quorate.feature.data.lock;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.RangeResponse;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.session.Connections;
import dev.quorate.session.view.RangeView;
import java.util.List;
import java.util.Optional;

/** The commands {@code lock} and {@code elect}. */
public record LockCommands(Connections connections, boolean asEtcdctl) implements CommandGroup {

    private static final String GROUP = "Keys";
    /** The default of etcd's client, in seconds. */
    private static final long DEFAULT_TTL = 60;

    private static final Argument<String> LOCK =
            Argument.required("lockname", ValueTypes.KEY.named("name"), "name of the lock; its keys are NAME/LEASE");
    private static final Argument<List<String>> COMMAND = Argument.rest(
            "command", ValueTypes.PROGRAM, "the command to run while the lock is held; put -- before its flags");
    private static final Flag<Integer> TTL = Flag.value(
            "ttl", ValueTypes.INT32.named("seconds"), 10, "seconds until the lock is released if the console crashes");
    private static final Argument<String> ELECTION =
            Argument.required("election", ValueTypes.KEY.named("name"), "name of the election");
    private static final Argument<Optional<String>> PROPOSAL =
            Argument.optional("proposal", ValueTypes.DATA.named("value"), "value of the leader's key");
    private static final Flag<Boolean> LISTEN =
            Flag.bool("listen", "only show the leader").shortName('l');

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                CommandSpec.named("lock", "Holds a lock until you interrupt it, or while a command runs")
                        .sends("KV.Txn", "Watch.Watch", "Lease.LeaseKeepAlive", "Lease.LeaseRevoke")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES)
                        .details("""
                            The command receives ETCD_LOCK_KEY and ETCD_LOCK_REV in its environment. Quorate exits with the command's exit status.
                            If the lock is lost, or etcd cannot be reached until it may expire, Quorate stops the command and fails.

                              lock backup
                              lock backup -- sh -c 'pg_dump app > app.sql'
                            """)
                        .arguments(LOCK, COMMAND)
                        .flags(TTL)
                        .runs(this::lock),
                CommandSpec.named("elect", "Campaigns in an election and leads until interrupted, or shows the leader")
                        .sends("KV.Txn", "Watch.Watch", "Lease.LeaseKeepAlive", "Lease.LeaseRevoke")
                        .group(GROUP)
                        .answeredByMembers()
                        .effect(Effect.WRITES, LockCommands::effect)
                        .details("""
                                elect primary host-1     # waits until host-1 is elected, then stays the leader
                                elect primary -l         # shows the current leader and each later one
                              """)
                        .arguments(ELECTION, PROPOSAL)
                        .flags(LISTEN)
                        .runs(this::elect));
    }

    private static Effect effect(Values values) {
        return values.get(LISTEN) ? Effect.READS : Effect.WRITES;
    }

    private void lock(Invocation invocation) throws InterruptedException {
        EtcdClient client = connections.client();
        long ttl = invocation.get(TTL) > 0 ? invocation.get(TTL) : DEFAULT_TTL;
        List<String> command = invocation.get(COMMAND);
        try (LeaseSession session = LeaseSession.open(client.leases(), ttl);
                QueuePosition place = QueuePosition.take(new Queue(invocation.get(LOCK)), client, session, "")) {
            RangeResponse held = acquire(place, invocation);
            if (command.isEmpty()) {
                invocation.print(RangeView.of(held, invocation.hex()));
                hold(session, invocation, "You hold the lock. Press Ctrl-C to release it.");
                return;
            }
            new GuardedCommand(command, invocation, asEtcdctl).run(place, held, session);
        }
    }

    private void elect(Invocation invocation) throws InterruptedException {
        EtcdClient client = connections.client();
        var queue = new Queue(invocation.get(ELECTION));
        Optional<String> proposal = proposal(invocation);
        if (proposal.isEmpty()) {
            new ElectionObserver(queue, client, leader -> ElectionObserver.show(leader, invocation)).run();
            return;
        }
        try (LeaseSession session = LeaseSession.open(client.leases(), DEFAULT_TTL);
                QueuePosition place = QueuePosition.take(queue, client, session, proposal.get())) {
            invocation.print(RangeView.of(acquire(place, invocation), invocation.hex()));
            hold(session, invocation, "You are the leader. Press Ctrl-C to resign.");
        }
    }

    private RangeResponse acquire(QueuePosition place, Invocation invocation) throws InterruptedException {
        RangeResponse held = place.awaitTurn(invocation);
        if (!asEtcdctl) {
            place.watchKey();
        }
        return held;
    }

    private static void hold(LeaseSession session, Invocation invocation, String forPerson)
            throws InterruptedException {
        if (invocation.format() == OutputFormat.AUTO) {
            invocation.note(forPerson);
        }
        session.holdUntilInterrupted();
    }

    private static Optional<String> proposal(Values values) {
        Optional<String> proposal = values.get(PROPOSAL);
        if (proposal.isPresent() && values.get(LISTEN)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS, "proposal given but -l is set", "specify only one of them");
        }
        if (proposal.isEmpty() && !values.get(LISTEN)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "no proposal argument but -l not set",
                    "run elect NAME VALUE to campaign, or elect NAME -l to see the leader");
        }
        return proposal;
    }
}
