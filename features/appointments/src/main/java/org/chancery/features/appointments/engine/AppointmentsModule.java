package org.chancery.features.appointments.engine;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseExtension;
import org.chancery.engine.spi.conformance.ConformanceExtension;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RecordedRows;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.conformance.RowRuleExtension;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.AccessLogTable;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.features.appointments.AppointmentService;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.features.appointments.Office;
import org.chancery.ledger.Violation;

/** Connects appointments to the engine. */
public final class AppointmentsModule
        implements ServiceExtension,
                RowRuleExtension,
                DeploymentExtension,
                TemplateExtension,
                CaseExtension,
                ScenarioExtension,
                ConformanceExtension {

    private static final Set<String> EVENT_TYPES = Stream.concat(
                    Stream.of(State.values()).map(VisitRepository::transitionType), Stream.of(VisitRepository.MOVED))
            .collect(Collectors.toUnmodifiableSet());

    @Override
    public String id() {
        return "appointments";
    }

    @Override
    public void register(ModuleContext context) {
        context.services().register(AppointmentService.class, new DefaultAppointmentService(context));
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.appointments.messages");
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(Office.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        return new OfficeDeployer(new OfficeRepository(connection), pack).check();
    }

    @Override
    public void onDeployed(Connection connection, Pack pack) {
        new OfficeDeployer(new OfficeRepository(connection), pack).deploy();
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return VisitTask.TEMPLATES;
    }

    @Override
    public void onCaseEnded(Connection connection, CaseEntity ended, EndedProcess instance) {
        new VisitRepository(connection).closeCase(ended);
    }

    /** A past visit says where someone was, so the database keeps it no longer than an access log. */
    @Override
    public List<AccessLogTable> accessLogTables() {
        return List.of(new AccessLogTable("CH_VISIT", "ID_ not in (select VISIT_ from CH_VISIT_OFFER)"));
    }

    @Override
    public List<Suggestion> suggest(ScenarioContext scenario) {
        return VisitSentences.suggest(scenario);
    }

    @Override
    public List<Sentence> sentences() {
        return VisitSentences.ALL;
    }

    @Override
    public Set<String> caseEventTypes() {
        return EVENT_TYPES;
    }

    @Override
    public Set<String> nonFlowTransitions() {
        return EVENT_TYPES;
    }

    @Override
    public Optional<String> findCaseOfItem(Connection connection, String command, String id) {
        return command.matches("appointments\\.(move|cancel|mark)")
                ? new VisitRepository(connection)
                        .find(id)
                        .map(visit -> visit.caseNumber().orElse(""))
                : Optional.empty();
    }

    /** The owner of a case books only its applicant's visits. */
    @Override
    public void checkRows(RecordedRows record) throws InvalidRecordException {
        for (RowChange visit : record.changes("CH_VISIT")) {
            RowChange.Row row = visit.row();
            InvalidRecordException.require(
                    record.find("CH_OFFICE", row.text("OFFICE_")).after().isPresent()
                            && !visit.updates("PERSON_", "OFFICE_")
                            && record.find("CH_CASE", row.text("CASE_NUMBER_")).after().stream()
                                    .allMatch(file -> file.text("APPLICANT_").equals(row.text("PERSON_"))),
                    Violation.Rule.ROWS,
                    "its visit is of another person or office");
        }
    }
}
