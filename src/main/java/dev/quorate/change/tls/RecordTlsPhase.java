package dev.quorate.change.tls;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.home.TlsSwitchRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.TlsSwitch;
import java.util.List;
import java.util.Optional;

/** Records the phase of a switch to TLS, and lets the session follow when the connection to the cluster changes with it. */
final class RecordTlsPhase implements ForwardingStep {

    static final String TITLE = "record TLS phase";

    private final OperationContext cluster;
    private final Optional<TlsSwitch> change;
    private final TurnOnTls.Reconnection reconnection;
    private List<String> notes = List.of();

    /** @param change empty to record that the switch has ended */
    RecordTlsPhase(OperationContext cluster, Optional<TlsSwitch> change, TurnOnTls.Reconnection reconnection) {
        this.cluster = cluster;
        this.change = change;
        this.reconnection = reconnection;
    }

    @Override
    public Step wrapped() {
        return new KeepRecord(
                cluster.tools().here(),
                TITLE,
                cluster.clusterDirectory().state(StateFile.TLS_SWITCH),
                change.map(TlsSwitchRecord::text));
    }

    @Override
    public StepState inspect() throws InterruptedException {
        StepState state = wrapped().inspect();
        return state instanceof StepState.Needed ? StepState.needed("the switch to TLS is not finished") : state;
    }

    /** The session follows first: once the phase is on record, an interrupted run does not come here again. */
    @Override
    public void apply() throws InterruptedException {
        if (change.isPresent()) {
            notes = reconnection.to(cluster.cluster().during(change.get()));
        }
        wrapped().apply();
    }

    @Override
    public List<String> notes() {
        return notes;
    }
}
