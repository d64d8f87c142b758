package dev.quorate.change.kubernetes;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.OperatorException;

/** What an API server tells an anonymous client at {@code /readyz}. */
public enum ApiReadiness {
    READY,
    NOT_READY,
    /** It does not respond or requires a login, or there is no curl. */
    UNKNOWN;

    public static ApiReadiness of(String url, Host from) throws InterruptedException {
        try {
            return switch (from.output(ControlPlane.READY.reads("status", url)).strip()) {
                case "200" -> READY;
                case "500" -> NOT_READY;
                default -> UNKNOWN;
            };
        } catch (OperatorException _) {
            return UNKNOWN;
        }
    }
}
