package org.chancery.features.ratings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.processes.ShippedPacks;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.processes.scenario.MovableClock;
import org.chancery.processes.scenario.ScenarioEngineFixture;
import org.chancery.rules.LegalClock;
import org.chancery.rules.TestCalendar;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.operaton.bpm.engine.repository.DeploymentBuilder;

/** Tests the shipped follow-up service and the model checks that depend on it. */
class FollowUpServiceTest {

    private static final Actor ANALYST = TestActors.ANALYST;
    private static final LegalClock LEGAL = TestCalendar.legalClock();
    private static final ServiceBundle REGISTRATION =
            ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, LEGAL);
    private static final ServiceBundle FOLLOW_UP =
            ShippedPacks.bundlesFor("ratings", LEGAL).getFirst();

    private static Engine start(ServiceBundle... services) {
        Clock clock = new MovableClock(Instant.parse("2026-12-28T00:00:00Z"));
        return TestEngines.startInMemory(clock, List.of(services), StandardFieldChecks.all(clock, LEGAL));
    }

    private static List<String> errors(Engine engine, ModelFiles files) {
        return engine.service(ModelCheckService.class).check(ANALYST, files).errors().stream()
                .map(EngineException.ModelRefused.Finding::code)
                .toList();
    }

    @Test
    void scenariosPassWithBusinessRegistrationActive() throws IOException {
        try (Engine engine = start(FOLLOW_UP, REGISTRATION)) {
            assertThat(ScenarioEngineFixture.runShipped(engine, FOLLOW_UP)
                            .reached()
                            .parts())
                    .extracting(ScenarioService.Part::file)
                    .containsOnly("evl.bpmn", "evl-screening.dmn", "evl-lateness.dmn");
            assertThat(errors(engine, ModelFiles.read(REGISTRATION.resources())))
                    .isEmpty();
        }
    }

    @Test
    void followUpMustBeActiveAndHaveAnApplicant() {
        ModelFiles files = ModelFiles.read(FOLLOW_UP.resources());
        String exOfficio = files.texts()
                .get("evl.bpmn")
                .replaceFirst("<camunda:properties>", "$0<camunda:property name='exOfficio' value='true'/>");
        try (Engine engine = start(REGISTRATION)) {
            assertThat(errors(engine, ModelFiles.read(REGISTRATION.resources())))
                    .as("one for each of the pack's services")
                    .hasSize(3)
                    .containsOnly("service.no-follow-up");
            assertThatThrownBy(() -> engine.models()
                            .deploy(
                                    ANALYST,
                                    "evl",
                                    files.with(Map.of("evl.bpmn", exOfficio)).resources()))
                    .isInstanceOfSatisfying(
                            EngineException.ModelRefused.class,
                            refused -> assertThat(refused.findings())
                                    .anyMatch(finding -> finding.code().equals("model.ex-officio")
                                            && finding.element().equals("evl")));
        }
    }

    @Test
    void modelsDeployOnUnmodifiedOperaton() {
        ProcessEngine plain = new StandaloneInMemProcessEngineConfiguration()
                .setJdbcUrl("jdbc:h2:mem:plain")
                .buildProcessEngine();
        try {
            DeploymentBuilder deployment = plain.getRepositoryService().createDeployment();
            FOLLOW_UP
                    .resources()
                    .forEach((name, content) -> deployment.addInputStream(name, new ByteArrayInputStream(content)));
            assertThat(deployment.deployWithResult().getDeployedProcessDefinitions())
                    .hasSize(1);
        } finally {
            plain.close();
        }
    }

    @Test
    void sentencesAreAlsoReadInChinese() {
        String chinese = FOLLOW_UP
                .scenarios()
                .get("malicious.scenario")
                .replace("the applicant rates it", "申请人评价为")
                .replaceAll("the rating is excluded as (\\w+)", "评价因 $1 被剔除\n评价有效");
        ModelFiles files = ModelFiles.read(FOLLOW_UP.resources())
                .with(Map.of("usual.scenario", FOLLOW_UP.scenarios().get("usual.scenario"), "own.scenario", chinese));
        try (Engine engine = start(FOLLOW_UP, REGISTRATION)) {
            assertThat(engine.service(ScenarioService.class)
                            .run(ANALYST, files)
                            .results()
                            .getFirst()
                            .failure()
                            .orElseThrow())
                    .asString()
                    .contains("评价有效", "scenario.differs");
        }
    }
}
