package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.change.recovery.clients.ApplicationData;
import dev.quorate.change.recovery.clients.ClientWarnings;
import dev.quorate.model.application.Application;
import dev.quorate.model.application.ApplicationFinder;
import dev.quorate.model.application.FoundApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an operator must do for the clients of a cluster after its data was replaced, as far as its keys tell.
 *
 * @param contents empty if the data is not on this machine
 * @param restarted the members on whose hosts the recovery has restarted an API server of Kubernetes
 */
record ClientAdvice(VerifiedSnapshot snapshot, Optional<ApplicationData> contents, List<String> restarted) {

    List<String> lines() {
        List<String> lines = new ArrayList<>(ClientWarnings.advice(applications(), restarted));
        if (snapshot.authentication()) {
            lines.add(ClientWarnings.RESTART_LOGINS);
            lines.add("authentication is enabled, with the users and passwords from the restored data; if the"
                    + " root password is lost, set a new one with recover auth");
        }
        return lines;
    }

    private List<Application> applications() {
        if (contents.isPresent()) {
            return contents.get().applications();
        }
        var finder = new ApplicationFinder();
        snapshot.prefixes().forEach(prefix -> finder.add(prefix.word()));
        return finder.found().stream()
                .map(FoundApplication::application)
                .distinct()
                .toList();
    }
}
