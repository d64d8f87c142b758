package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.cluster.files.TextDifference;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The wanted content and access of a text file on a host, compared with the existing file.
 *
 * @param joined whether its member already belongs to the cluster: from then on, etcd ignores the initial cluster, its state
 *     and its token
 * @param meaning decides whether a file with a different text has the same meaning; if so, the file is left unchanged,
 *     whoever owns it
 */
public record WantedFile(Host host, RenderedFile wanted, boolean joined, ContentComparison meaning) {

    /** The settings of the initial cluster, in every form of configuration. */
    private static final Pattern BEGINNING = Pattern.compile(
            "(?m)^(.*(?:initial-cluster(?:-state|-token)?[:=]|INITIAL_CLUSTER(?:_STATE|_TOKEN)?=|CLUSTER_(?:NODES|TOKEN)=)).*?("
                    + " \\\\)?$");

    private static final Pattern STATE =
            Pattern.compile("((?:initial-cluster-state[:=] ?|INITIAL_CLUSTER_STATE=)\"?)(?:new|existing)");

    public Optional<PresentFile> find() throws InterruptedException {
        return host.files().present(wanted.path());
    }

    public StepState judge(Optional<PresentFile> found) throws InterruptedException {
        if (found.isEmpty()) {
            return StepState.needed(wanted.path() + " is missing", TextDifference.of("", content()));
        }
        String present = found.get().text();
        if (!says(present)) {
            if (meaning.holds(host)) {
                return StepState.done("the content is equivalent");
            }
            return StepState.needed(wanted.path() + " differs", TextDifference.of(present, content()));
        }
        if (!wanted.access().heldBy(found.get().facts())) {
            return StepState.needed(
                    wanted.path() + " " + AccessDifference.of(found.get().facts(), wanted.access()));
        }
        return StepState.done();
    }

    boolean says(String text) throws InterruptedException {
        return comparable(text).equals(comparable(wanted.content())) || meaning.isEarlierFormat(host);
    }

    private String comparable(String text) {
        return joined ? BEGINNING.matcher(text).replaceAll("$1$2") : text;
    }

    /** A member that has joined gets the state {@code existing}: if it is started empty, it must not create a cluster. */
    private String content() {
        return joined ? asJoined(wanted.content()) : wanted.content();
    }

    /** {@code text} with the state {@code existing}. */
    public static String asJoined(String text) {
        return STATE.matcher(text).replaceAll("$1existing");
    }

    /**
     * Does not write the content again if only the access is wrong, because the modification time shows when the content
     * changed.
     */
    public void write(Optional<PresentFile> found) throws InterruptedException {
        String present = found.map(PresentFile::text).orElse("");
        if (found.isPresent() && says(present)) {
            host.files().setAccess(wanted.path(), wanted.access());
            return;
        }
        byte[] content = content().getBytes(StandardCharsets.UTF_8);
        host.files().write(wanted.path(), content, wanted.access());
    }
}
