package dev.quorate.session;

import dev.quorate.adapter.etcd.EndpointList;

/** The value of a setting in force, and where it came from. */
public record SettingValue(SettingName name, String word, SettingSource source) {

    /** The value as it may be shown, without secrets. */
    public String shown() {
        return switch (name) {
            case PASSWORD, AUTH_JWT_TOKEN -> "(given)";
            case USER -> Login.nameIn(word);
            case ENDPOINTS -> EndpointList.shown(word);
            default -> word;
        };
    }
}
