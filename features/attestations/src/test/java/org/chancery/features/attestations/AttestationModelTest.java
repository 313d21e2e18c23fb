package org.chancery.features.attestations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks faulty copies of a pack before they are deployed. */
class AttestationModelTest {

    @AutoClose
    private static final OfflineWorkbench WORKBENCH =
            new OfflineWorkbench(Clock.systemUTC(), List.of(), Map.of(), List.of());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            name='signers' value='applicant'  | name='signers' value='applicant, buyer' | model.template.party
            name='signedBy' value='applicant' | name='signedBy' value='buyer'           | attestation.unknown-signer
            name='credentialType'             | name='presentedBy' value='buyer'/><camunda:property name='credentialType' | model.template.party
            """)
    void stepCannotWaitForSomebodyWhoNeverJoinsTheCase(String right, String wrong, String code) {
        ModelFiles pack = DogPack.files();
        String model = pack.texts().get("dog.bpmn").replace(right, wrong);

        assertThat(WORKBENCH.check(pack.with(Map.of("dog.bpmn", model))).errors())
                .extracting(Finding::code)
                .containsOnly(code);
    }
}
