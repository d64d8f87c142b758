package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.PresentFile;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.model.nodeconfig.RenderedFile;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Recognises a member's file that Quorate wrote from another home, or in the format of an earlier release. */
public record OwnContent(NodeLayout layout, Optional<RenderedFile> wanted) implements ContentComparison {

    @Override
    public boolean holds(Host host) throws InterruptedException {
        return wanted.isPresent() && isFoundedElsewhere(host, wanted.get());
    }

    /** The unit and its variables keep their format only together: the present unit needs variables that the earlier file lacks. */
    @Override
    public boolean isEarlierFormat(Host host) throws InterruptedException {
        List<RenderedFile> files = layout.earlierFormat();
        for (RenderedFile earlier : files) {
            var file = new WantedFile(host, earlier, layout.joined(), LITERAL);
            Optional<PresentFile> found = file.find();
            if (found.isEmpty() || !(file.says(found.get().text()) || isFoundedElsewhere(host, earlier))) {
                return false;
            }
        }
        return !files.isEmpty();
    }

    /** Accepts the state {@code existing} of a member that has its data, although this home has no record of the cluster. */
    private boolean isFoundedElsewhere(Host host, RenderedFile file) throws InterruptedException {
        if (layout.joined() || layout.joins()) {
            return false;
        }
        byte[] joined = WantedFile.asJoined(file.content()).getBytes(StandardCharsets.UTF_8);
        return Arrays.equals(host.files().read(file.path()), joined)
                && host.files().exists(layout.node().data());
    }
}
