package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;

/** Adds users of a host to the group that may read a client's key. This takes effect at their next login. */
public record AdmitUsers(Host host, String group, List<String> users) implements Step {

    /**
     * The password field of a group that a plan created and may therefore remove; a group has no comment to mark it with. No
     * password matches this value (crypt(5)).
     */
    static final String MARK = "!quorate";

    public AdmitUsers {
        users = List.copyOf(users);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("add users to group", host.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<ShellCommand> missing = new ArrayList<>();
        if (!hasGroup()) {
            missing.add(addGroup());
        }
        for (String user : users) {
            CommandResult groups = host.run(ShellCommand.reads("id", "-Gn", user));
            if (!groups.succeeded()) {
                return StepState.blocked(
                        "user " + user + " does not exist", "create the user, or remove it from profile.users");
            }
            if (!List.of(groups.text().strip().split(" ")).contains(group)) {
                missing.add(admit(user));
            }
        }
        return missing.isEmpty()
                ? StepState.done()
                : StepState.needed(
                        "not in the group " + group + " yet",
                        missing.stream().map(ShellCommand::toString).toList());
    }

    @Override
    public void apply() throws InterruptedException {
        if (!hasGroup()) {
            host.run(addGroup()).orThrow();
        }
        for (String user : users) {
            host.run(admit(user)).orThrow();
        }
    }

    private boolean hasGroup() throws InterruptedException {
        return new HostQueries(host).entry("group", group).isPresent();
    }

    private ShellCommand addGroup() {
        return ShellCommand.changes("groupadd", "--system", "--password", MARK, group);
    }

    private ShellCommand admit(String user) {
        return ShellCommand.changes("usermod", "--append", "--groups", group, user);
    }
}
