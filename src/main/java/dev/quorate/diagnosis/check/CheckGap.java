package dev.quorate.diagnosis.check;

/**
 * Something that a check did not cover.
 *
 * @param member empty if the gap concerns the whole cluster
 * @param skipped true if the check does not apply or was turned off, false if it should have run but could not
 */
public record CheckGap(String member, String reason, boolean skipped) {

    public static CheckGap unknown(String member, String reason) {
        return new CheckGap(member, reason, false);
    }

    static CheckGap skipped(String reason) {
        return new CheckGap("", reason, true);
    }
}
