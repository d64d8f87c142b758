package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.Connections;
import dev.quorate.session.Sessions;
import java.util.List;

/**
 * The command {@code make-mirror}.
 *
 * @param clients connects to the destination
 */
public record MirrorCommands(Sessions sessions, Connections connections, EtcdClientFactory clients)
        implements CommandGroup {

    @Override
    public List<CommandSpec> commands() {
        return List.of(MirrorArguments.declaration()
                .group("Keys")
                .answeredByMembers()
                .longRunning()
                .effect(Effect.DESTROYS)
                .changes(MirrorArguments::target)
                .runs(this::mirror));
    }

    private void mirror(Invocation invocation) throws InterruptedException {
        MirrorRequest request = MirrorArguments.request(invocation);
        EtcdSettings settings =
                MirrorArguments.destination(invocation, sessions.current().etcd());
        EtcdClient source = connections.client();
        try (EtcdClient client = clients.connect(settings)) {
            new SelfCheck(request, source, client).requireAnotherCluster();
            if (invocation.dryRun()) {
                invocation.note("would mirror to " + settings.endpoints());
                return;
            }
            copy(invocation, request, source, client);
        }
    }

    private static void copy(Invocation invocation, MirrorRequest request, EtcdClient source, EtcdClient target)
            throws InterruptedException {
        Destination destination = new Destination(target, Sleeper.real(), invocation::note);
        new Mirror(request, source, destination, count -> invocation.print(new CountView(count)), invocation::note)
                .run();
    }
}
