package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that witnesses also report a migration caused by a release, and that it is recorded like any other. */
class EnactedMigrationTest {

    @Test
    void itIsOrderedAfterARestartAndRecordedWithTwoOrders(@TempDir Path folder) throws InterruptedException {
        try (Mending office = new Mending(folder)) {
            String number = office.sent();
            Legislature law = new Legislature(office.engine, "letter");
            String draft = law.drafts().begin(ANALYST, new Edition.Deployed("letter", 1), "Other words");
            law.drafts().save(ANALYST, law.last(draft), Map.of("letter_en.properties", "title=Note"), Set.of());
            String id = law.enact(
                    draft, new Terms(Legislature.GROUND, Optional.empty(), Rule.MIGRATE, Optional.empty(), Map.of()));
            office.engine.close();
            office.start();
            Enactments enactments = office.engine.workbench().enactments();
            LicenceNode.until(
                    "it is migrated", () -> enactments.progress(AUDITOR, id).done() == 1);
            assertThat(office.remarks()).hasSize(1);

            office.record(
                    office.batch(enactments.progress(AUDITOR, id).batches().getFirst()));

            assertThat(office.engine.seals().of(AUDITOR, number).remarks())
                    .singleElement()
                    .matches(remark -> remark.recorded().isPresent());
        }
    }
}
