package org.chancery.features.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.RelocationServiceFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.CompactBpmn;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestTimers;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.processes.StandardFieldChecks;
import org.chancery.rules.LegalClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EachDatabase
class ShardedTrackerTest {

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
                targetNamespace="t" id="d">
              <process id="lease" name="Lease" isExecutable="true">
                [jurisdiction=area]
                <startEvent id="start" FORM(apply)/>
                <userTask id="agree" FORM(agree)>[party=tenant]</userTask>
                <userTask id="check" camunda:candidateGroups="amr" FORM(check)/>
                <endEvent id="end"/>
                FLOWS(start agree check end)
              </process>
            </definitions>""";

    private static final Map<String, String> FILES = Map.of(
            "lease.bpmn", CompactBpmn.expand(BPMN),
            "apply.form", """
                    {"id": "apply", "components": [{"type": "textfield", "key": "area", "properties": {"privacy": "public"}},
                      {"type": "textfield", "key": "landlord"},
                      {"type": "dynamiclist", "path": "residents", "properties": {"subject": "each"}, "components": [
                        {"type": "textfield", "key": "name"}, {"type": "textfield", "key": "number", "properties": {"check": "citizen-id"}}]}]}""",
            "agree.form", """
                    {"id": "agree", "components": [{"type": "textfield", "key": "tenant"},
                      {"type": "textfield", "key": "landlord", "readonly": true, "properties": {"subject": "applicant"}}]}""",
            "check.form", """
                    {"id": "check", "components": [{"type": "textfield", "key": "tenant", "readonly": true, "properties": {"subject": "tenant"}}]}""");

    @Test
    void applicantPartyAndListedPersonEachSeeTheirReadsInAnotherShard(@TempDir Path directory) {
        InMemoryLedger main = new InMemoryLedger();
        main.sides(new InMemorySideLedgers());
        Clock clock = Clock.systemUTC();
        EngineConfig config = new EngineConfig(
                        "engine-1",
                        DatabaseFixture.in(directory),
                        clock,
                        List.of(new ServiceBundle("lease", ModelFiles.of(FILES).resources(), Map.of())),
                        StandardFieldChecks.all(clock, LegalClock.china()),
                        false)
                .withDataDirectory(directory)
                .withTimers(TestTimers.FAST);
        try (ShardedEngine engine = ShardedEngine.start(config, main, new InMemorySubjectKeyStore())) {
            engine.shards().add(TestActors.ADMIN, "east", Set.of("31"));
            Actor landlord = AllowancePack.createCitizen(engine, AllowancePack.identityNumber(1));
            Actor tenant = AllowancePack.createCitizen(engine, AllowancePack.identityNumber(2));
            Actor resident = AllowancePack.createCitizen(engine, AllowancePack.identityNumber(3));
            Map<String, Object> form = Map.of(
                    "area",
                    "3101",
                    "landlord",
                    "Lin",
                    "residents",
                    List.of(Map.of("name", "Wu", "number", AllowancePack.identityNumber(3))));
            String number =
                    RelocationServiceFixture.RETRY.call(() -> engine.cases().start(landlord, "lease", form, "once"));
            PartyService parties = engine.service(PartyService.class);
            parties.join(
                    tenant,
                    number,
                    parties.list(landlord, number).getFirst().invitation().orElseThrow());
            Actor clerk = ScenarioActors.named("amr");

            String agree = engine.tasks().inbox(tenant, number).getFirst().id();
            engine.tasks().open(tenant, agree);
            engine.tasks().complete(tenant, agree, Map.of("tenant", "Zhao"));
            engine.tasks()
                    .open(clerk, engine.tasks().inbox(clerk, number).getFirst().id());
            engine.service(ErasureService.class)
                    .dataSubjects(new Actor("p-officer", "office", Set.of(Role.DATA_OFFICER), Set.of()), number);
            engine.cases().view(landlord, number);

            assertThat(engine.shards().shardOf(number)).isEqualTo("east");
            assertThat(tracked(engine, landlord)).containsExactly("public task [landlord] " + number);
            assertThat(tracked(engine, tenant)).containsExactly("amr task [tenant] " + number);
            assertThat(tracked(engine, resident)).containsExactly("office erasure [residents] ");
            assertThat(engine.service(TrackerService.class).listLogs(resident))
                    .contains(new TrackerService.Log("east", true));
        }
    }

    private static List<String> tracked(Engine engine, Actor person) {
        return engine.service(TrackerService.class).list(person).stream()
                .map(entry -> "%s %s %s %s"
                        .formatted(entry.department(), entry.channel(), entry.fields(), entry.caseNumber()))
                .toList();
    }
}
