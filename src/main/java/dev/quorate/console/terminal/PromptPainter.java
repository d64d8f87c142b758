package dev.quorate.console.terminal;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.console.jobs.JobStatus;
import dev.quorate.diagnosis.prompt.ClusterHealth;
import dev.quorate.diagnosis.prompt.SeenHealth;
import dev.quorate.kernel.output.Colour;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Visible;
import dev.quorate.session.Login;
import dev.quorate.session.Protection.State;
import dev.quorate.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/**
 * The prompt: {@code prod ●2/3 L=etcd1 NOSPACE PROTECTED ›}. Colours only repeat what the text says, so that nothing is lost
 * in a screenshot, in a log or for a colour-blind operator.
 */
record PromptPainter(TerminalStyle terminalStyle) {

    private static final Endpoint NOWHERE_IN_PARTICULAR = new Endpoint("127.0.0.1:2379");

    private static final int FEW_DAYS = 14;
    private static final List<Colour> CONTEXT_COLOURS = List.of(Colour.CYAN, Colour.BLUE, Colour.MAGENTA, Colour.GREEN);

    /** @param columns of the terminal; a prompt that is wider than half of them gets its own line */
    AttributedString paint(PromptFacts facts, int columns) {
        Session session = facts.session();
        Optional<SeenHealth> health = facts.health();
        AttributedStringBuilder prompt = new AttributedStringBuilder();
        Optional<String> name = name(session, health);
        if (health.filter(ClusterHealth.class::isInstance).isPresent()) {
            session.login()
                    .map(Login::user)
                    .or(facts::certificateUser)
                    .ifPresent(user -> prompt.append(Visible.line(user)).append("@"));
        }
        styled(prompt, contextStyle(facts), name.orElse("quorate"));
        if (name.isPresent()) {
            health.ifPresentOrElse(
                    known -> seen(prompt, known), () -> prompt.append(terminalStyle.choose(" …", " ...")));
        }
        if (session.etcd().tls().skipVerify()) {
            styled(prompt, terminalStyle.in(Emphasis.BAD), " UNVERIFIED");
        }
        if (session.options().assumeYes()) {
            styled(prompt, terminalStyle.in(Emphasis.BAD), " NO-QUESTIONS");
        }
        facts.certificateDays().ifPresent(days -> certificate(prompt, days));
        protection(prompt, facts.protection());
        jobs(prompt, facts.jobs());
        if (facts.recording()) {
            styled(prompt, terminalStyle.in(Emphasis.WARNING), " RECORDING");
        }
        boolean ownLine = columns > 0 && prompt.columnLength() > columns / 2;
        prompt.append(ownLine ? "\n" : " ");
        styled(prompt, AttributedStyle.BOLD, terminalStyle.choose("› ", "> "));
        return prompt.toAttributedString();
    }

    /**
     * The name of the cluster or its first endpoint. Empty if neither was chosen and the default endpoint does not answer.
     */
    private static Optional<String> name(Session session, Optional<SeenHealth> health) {
        if (session.cluster().isPresent()) {
            return session.cluster().map(Visible::line);
        }
        List<Endpoint> endpoints = session.etcd().endpoints();

        boolean answers = health.filter(PromptPainter::answers).isPresent();
        return isChosen(session) || answers
                ? endpoints.stream().findFirst().map(endpoint -> Visible.line(endpoint.authority()))
                : Optional.empty();
    }

    /** Whether the operator has chosen a context or endpoints. */
    static boolean isChosen(Session session) {
        return session.cluster().isPresent() || !session.etcd().endpoints().equals(List.of(NOWHERE_IN_PARTICULAR));
    }

    /** A protected context is red. Any other has a colour that depends only on its name. */
    private AttributedStyle contextStyle(PromptFacts facts) {
        if (!(facts.protection() instanceof State.Open)) {
            return terminalStyle.in(Emphasis.BAD);
        }
        return facts.session()
                .cluster()
                .map(name -> CONTEXT_COLOURS.get(Math.floorMod(name.hashCode(), CONTEXT_COLOURS.size())))
                .map(colour -> terminalStyle.in(colour).bold())
                .orElse(AttributedStyle.DEFAULT);
    }

    private void certificate(AttributedStringBuilder prompt, long days) {
        if (days < 0) {
            styled(prompt, terminalStyle.in(Emphasis.BAD), " CERT-EXPIRED");
        } else if (days < FEW_DAYS) {
            styled(prompt, terminalStyle.in(Emphasis.WARNING), " CERT " + (days == 0 ? "<1" : days) + "d");
        }
    }

    private void jobs(AttributedStringBuilder prompt, List<JobStatus> jobs) {
        if (!jobs.isEmpty()) {
            prompt.append(" jobs=" + jobs.size());
        }
        if (jobs.stream().anyMatch(job -> job.state() == JobStatus.State.ASKING)) {
            styled(prompt, terminalStyle.in(Emphasis.WARNING), " ASKING");
        }
    }

    private static boolean answers(SeenHealth health) {
        return switch (health) {
            case ClusterHealth known -> known.responding() > 0;
            case SeenHealth.Silent silent -> false;
            case SeenHealth.LogIn logIn -> true;
            case SeenHealth.NotPermitted denied -> true;
        };
    }

    private void seen(AttributedStringBuilder prompt, SeenHealth seen) {
        switch (seen) {
            case ClusterHealth health -> state(prompt, health);
            case SeenHealth.Silent silent -> styled(prompt, terminalStyle.in(Emphasis.BAD), " NO-ANSWER");
            case SeenHealth.LogIn logIn -> styled(prompt, terminalStyle.in(Emphasis.WARNING), " NOT-LOGGED-IN");
            case SeenHealth.NotPermitted denied -> prompt.append(" (" + Visible.text(denied.user()) + ")");
        }
    }

    private void state(AttributedStringBuilder prompt, ClusterHealth health) {
        prompt.append(' ');
        // Without a leader no member is healthy, but 0 would suggest that none is left.
        int left = health.quorum() ? health.healthy() : health.responding();
        String votes = terminalStyle.choose("●", "*") + left + "/" + health.total();
        styled(prompt, colour(health), votes);
        health.leader().ifPresent(leader -> prompt.append(" L=").append(Visible.line(leader)));
        if (!health.quorum()) {
            styled(prompt, terminalStyle.in(Emphasis.BAD), " NO-QUORUM");
        }
        String word = health.diagnosis().condition().promptWord();
        if (!word.isEmpty() && !health.alarms().contains(word)) {
            styled(prompt, colour(health), " " + word);
        }
        for (String alarm : health.alarms()) {
            styled(prompt, terminalStyle.in(Emphasis.BAD), " " + Visible.line(alarm));
        }
    }

    private void protection(AttributedStringBuilder prompt, State protection) {
        switch (protection) {
            case State.Open open -> {}
            case State.Locked locked ->
                styled(prompt, terminalStyle.in(Colour.MAGENTA).bold(), " PROTECTED");
            case State.Unlocked unlocked ->
                styled(prompt, terminalStyle.in(Emphasis.WARNING), " UNLOCKED " + remaining(unlocked.left()));
        }
    }

    /** The remaining time in minutes, or in seconds during the last minute. It is rounded up, so that it never shows 0. */
    private static String remaining(Duration left) {
        long seconds = left.plusMillis(999).toSeconds();
        return seconds > 60 ? (seconds + 59) / 60 + "m" : seconds + "s";
    }

    private AttributedStyle colour(ClusterHealth health) {
        return terminalStyle.in(health.diagnosis().emphasis());
    }

    private void styled(AttributedStringBuilder prompt, AttributedStyle style, String text) {
        if (terminalStyle.colour()) {
            prompt.styled(style, text);
        } else {
            prompt.append(text);
        }
    }
}
