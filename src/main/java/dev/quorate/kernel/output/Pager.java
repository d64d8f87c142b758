package dev.quorate.kernel.output;

import java.io.OutputStream;

/** Shows a result that does not fit the screen page by page. */
@FunctionalInterface
public interface Pager {

    /**
     * A stream for one result. Closing it waits until the operator has read it.
     *
     * @param terminal takes results that fit the screen
     */
    OutputStream open(OutputStream terminal);
}
