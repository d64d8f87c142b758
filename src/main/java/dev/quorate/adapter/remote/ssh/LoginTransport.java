package dev.quorate.adapter.remote.ssh;

/** A transport whose commands start as a user of the host. */
interface LoginTransport extends Transport {

    /** The host and the user that commands start as. */
    SshHop end();

    @Override
    default String host() {
        return end().name();
    }

    @Override
    default String description() {
        return "the SSH connection to " + end();
    }
}
