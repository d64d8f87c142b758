package dev.quorate.feature.observe.check;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import java.time.Duration;

/** Connects with a longer command timeout, so that no request of a check fails because responses are slow under load. */
public record LongTimeoutClient(Sessions sessions, Connections connections) {

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(30);

    /** The client of the current session, with a command timeout of at least 30 s, as etcdctl has for checks. */
    EtcdClient get() throws Exception {
        Session session = sessions.current();
        EtcdSettings etcd = session.etcd();
        Duration given = etcd.timeouts().command();
        Duration command = given.compareTo(MIN_TIMEOUT) > 0 ? given : MIN_TIMEOUT;
        EtcdSettings longTimeoutSettings =
                etcd.withTimeouts(new Timeouts(etcd.timeouts().dial(), command));
        Session overlay = new Session(
                session.cluster(), longTimeoutSettings, session.options(), session.login(), session.layers());
        return sessions.under(overlay, connections::client);
    }
}
