package dev.quorate.feature.rescue.disasters;

import dev.quorate.feature.rescue.disasters.Change.Operation;
import dev.quorate.feature.rescue.disasters.History.Episode;
import dev.quorate.testing.SeedList;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes one cluster through a {@link History}. Each episode is judged like a single unfinished change, and the clients run through all. */
record HistoryTrial(Lab lab, Team team, Clients clients) {

    static String run(Lab lab, long seed) throws IOException, InterruptedException {
        List<Episode> episodes = History.of(seed).episodes();
        List<Long> chosen = SeedList.parse(System.getProperty("episodes", "1-" + episodes.size()));
        lab.build();
        var team = new Team(lab);
        try (var clients = new Clients(lab)) {
            clients.start();
            var trial = new HistoryTrial(lab, team, clients);
            for (long number : chosen) {
                trial.play(number, episodes.get((int) number - 1));
            }
        }
        return chosen.size() + " episodes";
    }

    private void play(long number, Episode drawn) throws IOException, InterruptedException {
        List<String> members = clients.membersAt(History.FOUNDERS.getFirst());
        var episode = new Episode(fitted(drawn.change(), members), drawn.begins(), drawn.ends());
        String title = "episode %d (%s)".formatted(number, episode);
        lab.transcript().add(title);
        String version = lab.known().spec().etcd().version().toString();
        try {
            play(episode, lab.with(lab.scenario().during(episode.change(), version, members), team));
        } catch (AssertionError e) {
            throw new AssertionError(title + ": " + e.getMessage(), e);
        }
    }

    /** The size depends on what was abandoned before. */
    private static Change fitted(Change change, List<String> members) {
        boolean resizes = Set.of(Operation.GROW, Operation.SHRINK).contains(change.operation());
        return resizes ? change.as(members.contains(Halfway.FOURTH) ? Operation.SHRINK : Operation.GROW) : change;
    }

    private void play(Episode episode, Lab now) throws IOException, InterruptedException {
        Change change = episode.change();
        team.beginChange(episode.begins());
        try (var incident = new Incident(now, clients)) {
            incident.liveBriefly();
            var halfway = new Halfway(now, change);
            boolean unfinished = halfway.begin();
            if (episode.ends() != episode.begins()) {
                team.handOver(episode.ends());
                halfway.handOver();
            }
            incident.happen(halfway.event());
            var rules = new Rules(now, incident, clients);
            var operator = new Operator(now, incident, rules, change.detail() % 2 == 1).followingLaterAdvice();
            Optional<Draft> draft = change.event() == Change.Event.UNAPPLIED_EDIT
                    ? Optional.of(Draft.write(now, change))
                    : Optional.empty();
            Rules.require(1, operator.rescue(), "the advice ends without a healthy cluster");
            Report first = operator.reports().getFirst();
            boolean uncertain = change.event() == Change.Event.OTHER_CHANGE || first.asksForUpdate();
            List<Report.Unfinished> named = first.unfinished();
            Rules.require(
                    7,
                    uncertain || named.size() == (unfinished ? 1 : 0),
                    "recover names these as unfinished: " + named);
            if (draft.isPresent()) {
                draft.get().requireUnappliedAndDiscard();
            }
            team.updateCopy();
            halfway.end(operator.reports().getLast().unfinished());
            rules.judgeEndOfOperation();
            clients.forgetWritesMissingAt(History.FOUNDERS.getFirst());
        }
    }
}
