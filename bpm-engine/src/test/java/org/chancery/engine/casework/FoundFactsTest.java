package org.chancery.engine.casework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.sql.Connection;
import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.engine.casefile.FieldTable;
import org.junit.jupiter.api.Test;

/** Tests that personal data derived by a service task is erased with its subject, like submitted data (I6). */
@EachDatabase
class FoundFactsTest {

    @Test
    void itIsSealedForWhomItIsAboutAndNoVariableHoldsIt() throws Exception {
        ServiceBundle service = LicenceParts.withPersons();
        Work promise = service.works().get("promise");
        Map<String, Work> works = Map.of("promise", context -> {
            promise.run(context);
            context.found("ofAge", "citizen", "false");
        });
        try (BareEngine bench = new BareEngine(service.resources(), works, LicenceParts.checks())) {
            String number = bench.cases().start(FOUNDER, "licence", Licence.application(), "found");
            String person;
            try (Connection connection = bench.connection()) {
                FieldTable fields = new FieldTable(connection, bench.keys);
                assertThat(fields.of(number).get("ofAge").value()).hasValue("false");
                person = fields.kept(number).stream()
                        .filter(kept -> kept.field().equals("citizen"))
                        .findFirst()
                        .orElseThrow()
                        .personId();
            }
            assertThat(bench.engine
                            .getHistoryService()
                            .createHistoricVariableInstanceQuery()
                            .variableName("ofAge")
                            .count())
                    .isZero();
            bench.keys.erase(person);
            try (Connection connection = bench.connection()) {
                FieldTable.Opened kept =
                        new FieldTable(connection, bench.keys).of(number).get("ofAge");
                assertThat(kept.erased()).isTrue();
                assertThat(kept.value()).isEmpty();
            }
        }
    }
}
