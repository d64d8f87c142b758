package dev.quorate.feature.rescue.recover;

/**
 * Something to do.
 *
 * @param command to type; empty if it is not done with this program
 * @param effect what it does and what it costs
 */
record Advice(String command, String effect) {

    static final String NOTHING_LOST = "nothing is lost";
}
