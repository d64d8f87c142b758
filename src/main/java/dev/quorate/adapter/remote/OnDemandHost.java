package dev.quorate.adapter.remote;

/** A host that is created for Quorate when it is first used, and deleted some time after its last user has released it. */
public interface OnDemandHost extends Host {

    void retain();

    void release();

    /** Deletes it at once. */
    void close();
}
