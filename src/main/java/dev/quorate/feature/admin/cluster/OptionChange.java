package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.kernel.command.BadValueException;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.UndeclaredWords;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.kernel.finding.Finding;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A new value for an option of etcd, on all members. */
record OptionChange(String name, String value) {

    static final Flag<List<OptionChange>> FLAG = Flag.repeated(
            "option",
            ValueType.of("name=value", OptionChange::parse)
                    .completing(CompletionKind.OPTION)
                    .keeping(new Secrecy("option", (word, _) -> shown(word))),
            "sets this etcd option in the cluster file and on all members; can be repeated");

    private static String shown(String word) {
        return UndeclaredWords.shown(List.of("--" + word)).getFirst().substring(2);
    }

    private static OptionChange parse(String word) throws BadValueException {
        if (!word.matches("[a-z][a-z0-9-]*=\\P{Cc}+")) {
            throw new BadValueException(
                    "expected the name of an etcd flag and its value, such as quota-backend-bytes=8589934592");
        }
        String[] parts = word.split("=", 2);
        return new OptionChange(parts[0], parts[1]);
    }

    /**
     * {@code cluster} with these changes, in memory.
     *
     * @throws OperatorException if one of them is invalid, or would not reach every member
     */
    static KnownCluster applyAll(List<OptionChange> changes, KnownCluster cluster) {
        MemberOwner.require(OwnerTask.CONFIGURE, cluster.spec());
        if (cluster.changesTls()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "--option cannot be used while the TLS mode of " + cluster.name() + " is changing",
                    "first finish that change with 'cluster up'");
        }
        return cluster.with(text -> applyAll(changes, text, cluster), OptionChange::invalid);
    }

    private static ClusterText applyAll(List<OptionChange> changes, ClusterText original, KnownCluster cluster) {
        Set<String> names = new HashSet<>();
        ClusterText text = original;
        for (OptionChange change : changes) {
            if (!names.add(change.name)) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS, "--option sets " + change.name + " twice", "specify one value");
            }
            text = change.applyTo(text, cluster);
        }
        return text;
    }

    /** The errors are those of the flag, because the file had none. */
    private static OperatorException invalid(List<Finding> faults) {
        Finding first = faults.getFirst();
        return OperatorException.of(ExitCode.INVALID_INPUT, "invalid --option: " + first.message(), first.remedy());
    }

    /** A member's own value would override the shared one, so it changes too. */
    private ClusterText applyTo(ClusterText text, KnownCluster cluster) {
        if (name.equals(Setting.FORCE_NEW_CLUSTER.flag()) && !value.equals("false")) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "invalid --option: force-new-cluster would make each member a cluster of its own",
                    "if the quorum is lost, run 'recover force-new-cluster'");
        }
        ClusterText edited = text.withOption(name, value);
        for (NodeSpec member : cluster.spec().members()) {
            if (isIn(member.overrides().unset())) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s would not get %s, because it is in its unset-options".formatted(member.name(), name),
                        "remove it from that list in " + cluster.document().file());
            }
            if (isIn(member.overrides().options().keySet())) {
                edited = edited.withOption(member.name(), name, value);
            }
        }
        return edited;
    }

    private boolean isIn(Set<Setting> settings) {
        return Setting.ofFlag(name).filter(settings::contains).isPresent();
    }
}
