package dev.quorate.feature.admin.pki;

import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.pki.BundleUpdate;
import dev.quorate.model.pki.ClientBundle;
import dev.quorate.model.pki.PkiStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Exports a client's certificate and CA again, to where {@code pki export} wrote them on this machine. */
record UpdateBundle(PkiStore store, ClientBundle bundle, BooleanSupplier outdated) implements Step {

    /** @param outdated whether an earlier stage has yet to change what bundles contain */
    static Stage all(PkiStore store, BooleanSupplier outdated) {
        return Stage.oneByOne(ClientBundle.of(store), bundle -> new UpdateBundle(store, bundle, outdated));
    }

    @Override
    public StepLabel label() {
        return new StepLabel("update client bundle", bundle.certificate());
    }

    @Override
    public StepState inspect() {
        BundleUpdate update = new BundleUpdate(store, bundle);
        List<Path> files = outdated.getAsBoolean() ? update.followed() : update.outdated();
        if (files.isEmpty()) {
            return StepState.done("", update.warnings());
        }
        List<Change> changes = new ArrayList<>(List.of(Change.of("write " + bundle.target())));
        update.warnings().forEach(warning -> changes.add(new Change.WarningChange(warning)));
        return StepState.needed("the certificate or the CA has changed", changes);
    }

    @Override
    public void apply() {
        new BundleUpdate(store, bundle).apply();
    }

    @Override
    public List<String> notes() {
        return List.of(new BundleUpdate(store, bundle).advice());
    }
}
