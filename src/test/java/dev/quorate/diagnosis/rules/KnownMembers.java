package dev.quorate.diagnosis.rules;

import java.util.List;
import java.util.function.UnaryOperator;

/** The known conditions of a member. */
final class KnownMembers {

    static final List<UnaryOperator<BrokenCluster>> ALL = List.of(
            BrokenCluster::serving,
            cluster -> cluster.serving("memberID:1 alarm:NOSPACE "),
            cluster -> cluster.serving("memberID:2 alarm:CORRUPT "),
            cluster -> cluster.running("3.6.16"),
            cluster -> cluster.leaderless(2, 10),
            cluster -> cluster.stopped(2, 9),
            cluster -> cluster.ended("", "the unit"),
            BrokenCluster::servingOnFullDisk,
            BrokenCluster::unanswering,
            BrokenCluster::foreign,
            BrokenCluster::withFullDisk,
            BrokenCluster::withoutData,
            BrokenCluster::damaged,
            BrokenCluster::withoutLog,
            BrokenCluster::off,
            BrokenCluster::unreadable);

    private KnownMembers() {}
}
