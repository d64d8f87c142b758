package dev.quorate.feature.admin.pki;

import dev.quorate.adapter.x509.RevocationReason;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.pki.StoreRevocations;
import dev.quorate.session.passphrase.PassphraseFlags;
import dev.quorate.session.passphrase.Passphrases;
import dev.quorate.session.passphrase.SudoFlags;
import java.time.Duration;
import java.util.List;

/** {@code pki revoke} and {@code pki crl}. */
record RevocationCommands(Stores stores, Passphrases passphrases, Revocations.Runner runner) implements CommandGroup {

    private static final String REVOKE = """
        Merges the revocation lists of the hosts, adds the certificate, and installs the result on every host. Then it checks that the client port and the peer port of each member refuse the certificate's serial number, and accept another. It fails unless all members pass; run it again when they are back. No member is restarted.
        Earlier certificates with the same name are also revoked if they have not expired. A certificate that a member or this console uses is refused: renew it with a new key, and then use --earlier.
        Connections that are already open stay open until 'cluster restart'.
        With --directory, the list is only written to that directory.
        """;

    static final Argument<String> CERTIFICATE = Argument.required(
            "name",
            PkiValues.CERTIFICATE,
            "name of the certificate in the PKI, or the file of one that was issued elsewhere");
    static final Flag<Boolean> EARLIER =
            Flag.bool("earlier", "keeps the current certificate, and revokes only those that it has replaced");
    static final Flag<RevocationReason> REASON = Flag.value(
            "reason",
            ValueTypes.choice(RevocationReason.class),
            RevocationReason.UNSPECIFIED,
            "reason for the revocation");
    static final Flag<Duration> LIST_DAYS = Flag.value(
            "list-days", PkiValues.PERIOD, StoreRevocations.LIST_VALIDITY, "validity period of the revocation list");

    @Override
    public List<CommandSpec> commands() {
        Revocations revocations = new Revocations(stores, passphrases, runner);
        return List.of(revoke(revocations), refresh(revocations));
    }

    private static CommandSpec revoke(Revocations revocations) {
        return CommandSpec.named("pki revoke", "Revokes a certificate, and checks that the members refuse it")
                .example("pki revoke alice")
                .group(CertificateCommands.GROUP)
                .details(REVOKE)
                .effect(Effect.DISRUPTS)
                .arguments(CERTIFICATE)
                .flags(PkiFlags.DIRECTORY, EARLIER, REASON, LIST_DAYS)
                .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(revocations::revoke);
    }

    private static CommandSpec refresh(Revocations revocations) {
        return CommandSpec.named("pki crl", "Writes the revocation list again, and installs it on the hosts")
                .example("pki crl")
                .group(CertificateCommands.GROUP)
                .effect(Effect.WRITES)
                .flags(PkiFlags.DIRECTORY, LIST_DAYS)
                .flags(PassphraseFlags.FILE, PassphraseFlags.ENVIRONMENT, SudoFlags.FILE, SudoFlags.ENVIRONMENT)
                .runs(revocations::refresh);
    }
}
