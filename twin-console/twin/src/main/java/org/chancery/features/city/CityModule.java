package org.chancery.features.city;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.AccessLogTable;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.features.alerts.AlertSource;
import org.chancery.features.alerts.Audience;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.api.HouseholdService;
import org.chancery.features.city.engine.cases.AlertCaseLinker;
import org.chancery.features.city.engine.cases.CrossShardCityCaseService;
import org.chancery.features.city.engine.cases.DefaultCityCaseService;
import org.chancery.features.city.engine.device.DefaultDeviceService;
import org.chancery.features.city.engine.household.DefaultHouseholdService;
import org.chancery.features.city.twin.CityDomain;

/** Provides the services that the city twin uses: devices, households and the cases that it opens. */
public final class CityModule implements ServiceExtension, DeploymentExtension, ScenarioExtension, AlertSource {

    private static final List<Sentence> SENTENCES = List.of(new Sentence(
            new SentenceWording("the twin opens a case|the twin opens a case of <service>", "孪生系统立案|孪生系统就 <事项> 立案"),
            true,
            CityModule::openTwinCase));

    @Override
    public String id() {
        return "city";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("alerts", "registers");
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.city.messages");
    }

    @Override
    public void register(ModuleContext c) {
        CityCaseService cases = new DefaultCityCaseService(c);
        c.services().register(CityCaseService.class, cases, CrossShardCityCaseService.class);
        c.services().register(DeviceService.class, new DefaultDeviceService(c.transactions(), c.keys(), c.clock()));
        c.services().register(HouseholdService.class, new DefaultHouseholdService(c));
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(CityDomain.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return pack.files().filterBySuffix(CityDomain.SUFFIX).isEmpty()
                ? List.of()
                : new DomainValidator(
                                pack.files(), EngineTransaction.of(connection).findDeclarations(CityDomain.SUFFIX))
                        .check();
    }

    @Override
    public boolean serves(Audience audience) {
        return audience.equals(Audience.CITY);
    }

    @Override
    public Optional<String> findOpenCase(CaseRequest request) {
        return new AlertCaseLinker(request).findOpenCase();
    }

    @Override
    public String openCase(CaseRequest request) {
        return new AlertCaseLinker(request).openCase();
    }

    @Override
    public Set<String> caseEventTypes() {
        return Set.of("twin-read");
    }

    @Override
    public List<Sentence> sentences() {
        return SENTENCES;
    }

    /** Starts a case without an applicant. */
    private static void openTwinCase(ScenarioLine line, ScenarioContext scenario) {
        CityCaseService cases = scenario.service(CityCaseService.class);
        String service = line.argument(0).isEmpty() ? scenario.serviceKey() : line.argument(0);
        String key = UUID.randomUUID().toString();
        cases.open(Actor.TWIN, service, ScenarioValueCodec.toVariables(line.values()), key);
        scenario.addCase(cases.findCaseNumber(Actor.TWIN, key).orElseThrow());
    }

    @Override
    public List<AccessLogTable> accessLogTables() {
        return List.of(new AccessLogTable("CH_TWIN_ACCESS"));
    }
}
