package dev.quorate.adapter.remote;

import java.util.List;

/**
 * A change to a host.
 *
 * @param what the change in an operator's words: {@code write /etc/etcd/etcd.yaml (0644)}; {@code run} for a command
 * @param command the words of the command; empty for any other change
 */
public record HostChange(String host, String what, List<String> command) {

    public HostChange {
        command = List.copyOf(command);
    }

    public HostChange withCommand(List<String> words) {
        return new HostChange(host, what, words);
    }

    /** The whole change as text: {@code run systemctl enable etcd.service}. */
    public String text() {
        if (command.isEmpty()) {
            return what;
        }
        Object[] arguments = command.subList(1, command.size()).toArray();
        return what + " " + ShellCommand.reads(command.getFirst(), arguments).line();
    }
}
