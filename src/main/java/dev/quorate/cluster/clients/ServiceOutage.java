package dev.quorate.cluster.clients;

import dev.quorate.model.application.Application;
import java.util.List;
import java.util.Optional;

/** The cluster stops serving clients. */
public enum ServiceOutage implements ClientChange {
    /** Too few members are left for a quorum while one restarts. */
    DURING_RESTART("Clients are not served while a member restarts.", "If that lasts longer than its timeouts, it %s."),
    PERMANENT("Clients will lose the cluster.", "Without etcd, it %s.");

    private final String effect;
    private final String advice;

    ServiceOutage(String effect, String advice) {
        this.effect = effect;
        this.advice = advice;
    }

    @Override
    public List<String> effect() {
        return List.of(effect);
    }

    @Override
    public Optional<String> advice(Application application) {
        return Optional.of(advice.formatted(application.withoutEtcd()));
    }

    @Override
    public boolean endsOldAccess() {
        return false;
    }

    @Override
    public boolean concernsEveryClient() {
        return false;
    }
}
