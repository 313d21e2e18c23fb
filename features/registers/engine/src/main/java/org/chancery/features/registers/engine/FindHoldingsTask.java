package org.chancery.features.registers.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.disclosure.DataRequest;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.HoldingService.Column;
import org.chancery.features.registers.RegisterDeclaration;

/**
 * Sets a personal variable to the applicant's own entries in a register, each with the fields that its holder sees. The
 * value is null unless the applicant has applied in person with their verified number, and the access policy allows the
 * read. No employee can therefore find out what another person holds.
 */
record FindHoldingsTask(String register, String identityField, String holdingsIn) implements TemplateTask {

    private static final Property IDENTITY_FIELD = Property.required("identityField", TemplateProperties.VARIABLE);
    private static final Property HOLDINGS_IN = Property.required("holdingsIn", TemplateProperties.VARIABLE);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "findHoldings",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(RegisterTask.REGISTER, IDENTITY_FIELD, HOLDINGS_IN),
            task -> new FindHoldingsTask(
                    task.get(RegisterTask.REGISTER), task.get(IDENTITY_FIELD), task.getTarget(HOLDINGS_IN)));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        RegisterDeclaration declaration = context.shard()
                .main()
                .read(main -> new DeclarationRepository(main).find(register))
                .filter(declared -> declared.offersHoldingsTo(context.processKey()))
                .orElseThrow(() -> new EngineException.NotPermitted("register.no-right", Map.of("register", register)))
                .declaration();
        PersonalValue person = context.readPersonal(identityField);
        List<Map<String, Object>> holdings =
                person.value() instanceof String number && mayRead(context, declaration, number, person.subjects())
                        ? find(context, number)
                        : null;
        context.setPersonalVariable(holdingsIn, new PersonalValue(holdings, person.subjects(), Set.of()));
    }

    /** Records the same read whether or not the person holds anything. */
    private boolean mayRead(
            ServiceTaskContext context, RegisterDeclaration declaration, String number, Set<String> subjects) {
        CaseStore cases = EngineTransaction.of(context.connection()).cases();
        CaseEntity file = cases.findByNumber(context.caseNumber()).orElseThrow();
        boolean own = cases.findFiler(file.number()).isEmpty()
                && context.shard()
                        .main()
                        .services()
                        .service(AccountService.class)
                        .findByPersonId(file.applicant())
                        .filter(account -> account.profile().hasIdentifier(number))
                        .isPresent();
        DataRequest request = new EntryRequests(declaration, DataRequest.Reader.ENGINE, DataRequest.Channel.STEP)
                .of(
                        Map.of(declaration.holder().orElseThrow().field(), subjects),
                        subjects.stream().collect(Collectors.toMap(subject -> subject, _ -> number)));
        return own
                && context.shard()
                        .disclosures()
                        .discloseToStep(context.connection(), request.forCase(Optional.of(file)))
                        .isEmpty();
    }

    private List<Map<String, Object>> find(ServiceTaskContext context, String number) {
        return context.shard().main().services().service(HoldingService.class).findHoldings(register, number).stream()
                .map(holding -> Stream.concat(Stream.of(holding.title()), holding.columns().stream())
                        .collect(Collectors.toMap(Column::key, Column::value)))
                .toList();
    }

    @Override
    public Set<String> personalInputs() {
        return Set.of(identityField);
    }

    @Override
    public Set<String> personalOutputs() {
        return Set.of(holdingsIn);
    }
}
