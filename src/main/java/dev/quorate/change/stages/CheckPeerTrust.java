package dev.quorate.change.stages;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.TlsMode;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that a host trusts the CA of the peer certificates. With {@code server-only} peers etcd gets no CA file, because it would
 * then require certificates of both sides. So members verify each other with the CAs of their system.
 */
public record CheckPeerTrust(NodeLayout member) implements CheckStep {
    private static final ShellScript VERIFY =
            new ShellScript("verify the peer certificate", "openssl verify -untrusted \"$1\" \"$1\"");

    /** The exit status of OpenSSL for a certificate that it rejects. */
    private static final int REJECTED = 2;

    /** Only for members that begin to use this mode: those that have worked with it may get their CAs in another way. */
    public static Stage of(OperationContext context) {
        return Stage.parallel(context.reached(), CheckPeerTrust::new)
                .onlyIf(context.spec().tls().peers() == TlsMode.SERVER_ONLY
                        && context.all().size() > 1
                        && (context.cluster().isNew() || context.cluster().changesTls()));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check trusted CAs", member.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Path certificate = member.node().settings().path(Setting.PEER_CERT_FILE).orElseThrow();
        if (!member.host().files().exists(certificate)) {
            return StepState.unknownUntil("distribute certificates", certificate + " does not exist");
        }
        CommandResult verified = member.host().run(VERIFY.reads(certificate));
        if (!verified.succeeded() && verified.status() != REJECTED) {
            return StepState.done(
                    "",
                    List.of("could not check with openssl whether the system CAs of this host accept " + certificate));
        }
        return verified.status() == REJECTED
                ? StepState.blocked(
                        "with server-only peer TLS, members trust only the system CAs of their host, and these CAs"
                                + " do not accept " + certificate,
                        "set configuration.tls.peers to mutual, or add the CA to the system's trust store on every host")
                : StepState.done();
    }
}
