package dev.quorate.session;

/**
 * The place a value came from.
 *
 * @param detail which one: the flag, the variable, the name of the context
 */
public record SettingSource(Kind kind, String detail) {

    /** Highest precedence first. */
    public enum Kind {
        FLAG,
        SET,
        CONTEXT,
        ENVIRONMENT,
        KUBEADM,
        DEFAULT
    }

    static SettingSource flag(SettingName name) {
        return new SettingSource(Kind.FLAG, "--" + name.word());
    }

    static SettingSource set(SettingName name) {
        return new SettingSource(Kind.SET, "set " + name.word());
    }

    static SettingSource environment(String variable) {
        return new SettingSource(Kind.ENVIRONMENT, variable);
    }

    static SettingSource context(String name) {
        return new SettingSource(Kind.CONTEXT, name.isEmpty() ? "connect" : "context " + name);
    }

    static SettingSource kubeadm() {
        return new SettingSource(Kind.KUBEADM, "kubeadm on this node");
    }

    static SettingSource builtIn() {
        return new SettingSource(Kind.DEFAULT, "default");
    }

    @Override
    public String toString() {
        return detail;
    }
}
