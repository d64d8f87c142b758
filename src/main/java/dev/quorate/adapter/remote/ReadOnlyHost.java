package dev.quorate.adapter.remote;

import dev.quorate.base.concurrent.Pending.Work;
import java.util.function.ToIntFunction;

/** A host that can only be inspected. Trying to change it is a bug in quorate and throws before anything is done. */
public final class ReadOnlyHost extends GatedHost {

    public ReadOnlyHost(Host host) {
        this(host, true);
    }

    private ReadOnlyHost(Host host, boolean sparing) {
        super(sparing ? host.forInspection() : host.beforeChange());
    }

    /** Sees all that the change itself will see, unlike {@link Host#forInspection}. */
    public static Host beforeChange(Host host) {
        return new ReadOnlyHost(host, false);
    }

    @Override
    <T> T changing(HostChange change, Work<T> work, ToIntFunction<T> status) {
        throw new IllegalStateException("a preview tried to " + change.text() + " on " + name());
    }
}
