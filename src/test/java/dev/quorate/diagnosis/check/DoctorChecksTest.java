package dev.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoctorChecksTest {

    @Test
    void listsEveryCheckOnce() {
        List<String> declared = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackagesOf(DoctorCheck.class).stream()
                        .filter(type -> type.isAssignableTo(DoctorCheck.class) && !type.isInterface())
                        .map(JavaClass::getName)
                        .toList();

        assertThat(DoctorChecks.LISTED)
                .extracting(row -> row.check().getClass().getName())
                .containsExactlyInAnyOrderElementsOf(declared);
    }
}
