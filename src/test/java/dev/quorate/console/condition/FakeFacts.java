package dev.quorate.console.condition;

import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.result.ClusterCondition;
import dev.quorate.diagnosis.result.Diagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A cluster of three members that a test changes. Each check of its revision raises it by one. */
public final class FakeFacts implements ClusterFacts {

    public int healthy = 3;
    public long revision = 41;
    public final List<String> alarms = new ArrayList<>();
    public final List<String> keys = new ArrayList<>();

    @Override
    public ClusterHealth health() {
        return new ClusterHealth(
                Optional.empty(),
                healthy,
                healthy,
                3,
                healthy > 1,
                Optional.of("etcd1"),
                alarms,
                Diagnosis.of(ClusterCondition.HEALTHY));
    }

    @Override
    public long revision() {
        return ++revision;
    }

    @Override
    public boolean exists(String key) {
        return keys.contains(key);
    }

    @Override
    public List<String> members() {
        return List.of("etcd1", "etcd2", "etcd3");
    }
}
