package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.HashKv;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.time.Duration;
import java.util.Optional;

/** A way to ask a peer port for the hash of its member's data. A learner reports it nowhere else. */
@FunctionalInterface
public interface PeerHash {

    /** For a port that accepts the certificate of this machine. A refusal would be an error in the member's log. */
    PeerHash FROM_HERE = EtcdClient::peerHash;

    /**
     * Empty if the port cannot be asked.
     *
     * @param revision 0 for the newest
     */
    Optional<HashKv> ask(EtcdClient client, Endpoint peerUrl, long revision, Duration timeout)
            throws InterruptedException;

    /** Whichever way works. One that a port with TLS may refuse comes last. */
    static PeerHash anyWay(Node member) {
        return (client, peerUrl, revision, timeout) -> {
            PeerHash first = peerUrl.secure() ? onHost(member) : FROM_HERE;
            PeerHash second = peerUrl.secure() ? FROM_HERE : onHost(member);
            Optional<HashKv> hash = first.ask(client, peerUrl, revision, timeout);
            return hash.isPresent() ? hash : second.ask(client, peerUrl, revision, timeout);
        };
    }

    /** For a port that accepts only members: asks on the member's host, with its own certificate. This needs curl. */
    static PeerHash onHost(Node member) {
        return (_, peerUrl, revision, timeout) -> {
            NodeSettings settings = member.settings();
            var script = new ShellScript(
                    "read the hash of the member",
                    "curl -q -gsf --http1.1 --noproxy '*' --connect-timeout 5 -X GET ${1:+--cacert \"$1\"} ${2:+--cert \"$2\" --key \"$3\"} -d \"$4\" \"$5\"");
            ShellCommand request = script.reads(
                    settings.get(Setting.PEER_TRUSTED_CA_FILE).orElse(""),
                    settings.get(Setting.PEER_CERT_FILE).orElse(""),
                    settings.get(Setting.PEER_KEY_FILE).orElse(""),
                    "{\"revision\":" + revision + "}",
                    peerUrl.text() + "/members/hashkv");
            try {
                return HashKv.ofPeerPage(
                        member.host()
                                .run(request.within(timeout).unremembered())
                                .text(),
                        revision);
            } catch (OperatorException _) {
                return Optional.empty(); // the caller tries another way, or reports the member as not compared
            }
        };
    }
}
