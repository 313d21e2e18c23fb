package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.sql.Connection;
import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.junit.jupiter.api.Test;

/** Tests that personal data derived by a service task is erased with its subject, like submitted data (I6). */
@EachDatabase
class DerivedPersonalDataTest {

    @Test
    void valueIsEncryptedForItsSubjectAndInNoVariable() throws Exception {
        ServiceBundle service = LicenceBundles.withPersons();
        ServiceTaskHandler promise = service.handlers().get("promise");
        Map<String, ServiceTaskHandler> handlers = Map.of("promise", context -> {
            promise.run(context);
            context.setPersonalField("ofAge", "citizen", "false");
        });
        try (SharedEngine fixture = SharedEngine.borrow(
                new ServiceBundle("demo", service.resources(), handlers), LicenceBundles.checks())) {
            String number = fixture.cases().start(FOUNDER, "licence", LicenceModels.application(), "found");
            String person;
            try (Connection connection = fixture.connection()) {
                PersonalFieldRepository fields = new PersonalFieldRepository(connection, fixture.keys);
                assertThat(fields.findByCase(number).get("ofAge").value()).hasValue("false");
                person = fields.findAllRows(number).stream()
                        .filter(stored -> stored.field().equals("citizen"))
                        .findFirst()
                        .orElseThrow()
                        .personId();
            }
            assertThat(fixture.engine
                            .getHistoryService()
                            .createHistoricVariableInstanceQuery()
                            .variableName("ofAge")
                            .count())
                    .isZero();
            fixture.keys.erase(person);
            try (Connection connection = fixture.connection()) {
                PersonalFieldRepository.Decrypted stored = new PersonalFieldRepository(connection, fixture.keys)
                        .findByCase(number)
                        .get("ofAge");
                assertThat(stored.erased()).isTrue();
                assertThat(stored.value()).isEmpty();
            }
        }
    }
}
