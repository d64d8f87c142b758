package dev.quorate.adapter.remote;

/** Is notified of every change to a host, before it is tried and after it has ended. */
@FunctionalInterface
public interface HostAudit {

    /** Called before a change; throwing prevents it. The returned object is called when the change has ended. */
    Ending changing(String cluster, HostChange change);

    /** Is notified when a change has ended. */
    @FunctionalInterface
    interface Ending {

        /** @param status 0 if the change succeeded */
        void ended(int status);
    }
}
