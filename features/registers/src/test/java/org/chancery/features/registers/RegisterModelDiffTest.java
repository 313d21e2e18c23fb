package org.chancery.features.registers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import org.chancery.engine.api.workbench.ModelDiffService.Severity;
import org.chancery.engine.modeldiff.ModelFilesDiff;
import org.junit.jupiter.api.Test;

class RegisterModelDiffTest {

    private static final String FILE = "parcels.register";
    private static final ModelFiles CLOSED = ParcelPack.files("closed");

    @Test
    void eachChangedRuleIsReportedAsChangingOutcomes() {
        assertThat(replace("\"closed\"", "\"open\",\"writers\":[\"other\"]"))
                .extracting(Change::severity, change -> change.details().get("what"))
                .containsExactlyInAnyOrder(
                        tuple(Severity.CHANGES_OUTCOMES, "register.visibility"),
                        tuple(Severity.CHANGES_OUTCOMES, "register.writers"));
        assertThat(replace("area > 0", "area > 1"))
                .singleElement()
                .satisfies(change ->
                        assertThat(change.details().get("is")).asString().contains("area > 1"));
    }

    @Test
    void fieldsAreComparedAsInAForm() {
        assertThat(replace("\"required\":true", "\"required\":true,\"max\":9"))
                .extracting(Change::file, Change::element)
                .containsExactly(tuple(FILE, "area"));
    }

    @Test
    void newDeclarationListsItsRules() {
        ModelFiles added = ModelFiles.of(Map.of(FILE, CLOSED.texts().get(FILE)));
        assertThat(ModelFilesDiff.between(ModelFiles.of(Map.of()), added))
                .extracting(change -> change.details().get("what"))
                .contains("register.custodian", "register.visibility");
    }

    @Test
    void unreadableDeclarationIsReported() {
        assertThat(replace("\"register\":", "")).extracting(Change::code).containsExactly("change.unreadable");
    }

    private static List<Change> replace(String before, String after) {
        return ModelFilesDiff.between(
                CLOSED, CLOSED.with(Map.of(FILE, CLOSED.texts().get(FILE).replace(before, after))));
    }
}
