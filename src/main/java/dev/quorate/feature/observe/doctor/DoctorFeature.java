package dev.quorate.feature.observe.doctor;

import dev.quorate.diagnosis.collect.AssessmentSource;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.CommandGroup;
import java.util.List;

/** The command that finds problems of a running cluster. */
public record DoctorFeature(SharedServices shared, AssessmentSource assessments) implements Feature {

    @Override
    public List<CommandGroup> commands() {
        return List.of(new DoctorCommands(shared, assessments));
    }
}
