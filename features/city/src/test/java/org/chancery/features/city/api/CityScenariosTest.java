package org.chancery.features.city.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.node.EngineNode;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the scenarios bundled with the services, using the same call as the analyst's screen. */
class CityScenariosTest {

    private static final Actor ANALYST = new Actor("p-analyst", "it", Set.of(Actor.Role.ANALYST), Set.of());
    private static final List<ServiceBundle> SERVICES = ShippedPacks.bundlesFor("city", TestCalendar.legalClock());

    private static Engine engine;

    @BeforeAll
    static void open() {
        Clock clock = new MovableClock(Instant.parse("2026-12-28T00:00:00Z"));
        EngineConfig config =
                new EngineConfig("engine-1", new EngineConfig.Database.Memory(), clock, SERVICES, Map.of(), false);
        engine = EngineNode.start(config, new InMemoryLedger(), new InMemorySubjectKeyStore());
    }

    @AfterAll
    static void close() {
        engine.close();
    }

    @Test
    void cityScenariosPassAndCoverEveryPath() throws IOException {
        for (ServiceBundle service : SERVICES) {
            assertThat(engine.service(ModelCheckService.class).check(ANALYST, ModelFiles.read(service.resources())))
                    .isEqualTo(new ModelCheckService.Result(List.of(), List.of()));
            ScenarioService.Report report = ScenarioEngineFixture.runShipped(engine, service);
            String process = service.name() + ".bpmn";
            assertThat(report.reached().forFile(process).ids())
                    .containsExactlyElementsOf(
                            report.reachable().forFile(process).ids());
        }
    }
}
