package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.model.ModelService.Service;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.spi.module.CompanyExtension.Company;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.registers.BalanceExtension;
import org.chancery.features.registers.DateRule;
import org.chancery.features.registers.HoldingService;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterDeclaration.HolderRule;
import org.chancery.features.registers.engine.DeclarationRepository.Declared;

/** Returns no personal value, so it does not pass the disclosure gate. */
final class DefaultHoldingService implements HoldingService {

    private final ModuleContext context;

    /** By the names of the register and of its holder fields. */
    private final Map<List<?>, HolderIndex> indexes = new ConcurrentHashMap<>();

    DefaultHoldingService(ModuleContext context) {
        this.context = context;
    }

    @Override
    public List<Holding> list(Actor user, String holder) {
        Optional<Principal> principal = holder.equals(user.personId())
                ? Optional.empty()
                : Optional.of(context.services()
                        .direct()
                        .service(MandateService.class)
                        .findPrincipal(user.personId(), holder)
                        .orElseThrow(() -> new EngineException.NotPermitted("mandate.missing", Map.of())));
        String identifier = principal.map(Principal::identifier).orElseGet(() -> findIdentifier(user));
        if (identifier.isEmpty()) {
            return List.of();
        }
        Actor applicant = principal.map(found -> found.representedBy(user)).orElse(user);
        List<Service> permitted = context.models().services().stream()
                .filter(service -> service.applicants().allows(applicant)
                        && principal
                                .map(found -> found.mayApplyFor(service.key()))
                                .orElse(true))
                .toList();
        return context.transactions()
                .run(connection -> findRegisters(connection)
                        .filter(declared -> holderIsCompany(declared.declaration())
                                == principal.filter(Principal::isCompany).isPresent())
                        .flatMap(declared -> {
                            List<String> services = permitted.stream()
                                    .filter(service -> asksFor(service, declared.declaration()))
                                    .map(Service::key)
                                    .toList();
                            return services.isEmpty() && !applicant.actsInPerson()
                                    ? Stream.empty()
                                    : index(declared.declaration())
                                            .find(connection, identifier, today())
                                            .filter(entry -> !entry.closed())
                                            .limit(MAX_PER_REGISTER)
                                            .map(entry -> toHolding(connection, declared, entry, services));
                        })
                        .toList());
    }

    @Override
    public Map<String, Map<String, Object>> findEntries(RegisterDeclaration register, String identifier) {
        return context.transactions()
                .run(connection -> index(register)
                        .findInCommand(connection, identifier, today())
                        .filter(entry -> !entry.closed())
                        .collect(Collectors.toMap(EntryVersion::key, EntryVersion::values)));
    }

    @Override
    public List<Holding> findHoldings(String register, String identifier) {
        return context.transactions()
                .run(connection -> new DeclarationRepository(connection)
                        .find(register).stream()
                                .flatMap(declared -> index(declared.declaration())
                                        .findInCommand(connection, identifier, today())
                                        .filter(entry -> !entry.closed())
                                        .limit(MAX_PER_REGISTER)
                                        .map(entry -> toHolding(connection, declared, entry, List.of())))
                                .toList());
    }

    private String findIdentifier(Actor user) {
        return context.services()
                .direct()
                .service(AccountService.class)
                .findByPersonId(user.personId())
                .map(account -> account.profile().verifiedIdentifier())
                .orElse("");
    }

    private static boolean holderIsCompany(RegisterDeclaration register) {
        return !register.field(rule(register).field()).orElseThrow().identifiesPerson();
    }

    private boolean asksFor(Service service, RegisterDeclaration register) {
        return context.models()
                .forms(service.definitionId())
                .limit(1) // the start form
                .flatMap(form -> form.fields().stream())
                .flatMap(field -> field.lookup().stream())
                .anyMatch(lookup -> lookup.source().equals(LOOKUP + register.name()));
    }

    private Holding toHolding(Connection connection, Declared declared, EntryVersion entry, List<String> services) {
        RegisterDeclaration register = declared.declaration();
        HolderRule rule = rule(register);
        Function<String, Optional<Column>> column = name -> findColumn(register, entry, name)
                .or(() -> rule.details()
                        .flatMap(new DeclarationRepository(connection)::find)
                        .map(Declared::declaration)
                        .flatMap(details -> new EntryRepository(connection, details.name())
                                .find(entry.key(), today(), Optional.empty())
                                .flatMap(found -> findColumn(details, found, name))));
        Column title = column.apply(rule.title())
                .or(() -> column.apply(register.key()))
                .orElseThrow();
        return new Holding(
                register.name(),
                new DeclarationRepository(connection).definitionId(declared),
                entry.key(),
                rule.companies(),
                title,
                Stream.concat(Stream.of(register.key()), rule.columns().stream())
                        .distinct()
                        .filter(name -> !name.equals(title.key()))
                        .flatMap(name -> column.apply(name).stream())
                        .toList(),
                EngineModules.enabled(BalanceExtension.class).stream()
                        .flatMap(module -> module.findBalances(connection, register.name(), entry.key()).stream())
                        .toList(),
                services,
                findReminders(connection, declared, entry.key()));
    }

    /** Reads the latest version, so that a renewal that begins later ends the reminder at once. */
    private List<Reminder> findReminders(Connection connection, Declared declared, String key) {
        ReminderComposer composer = new ReminderComposer(context.models(), connection, declared);
        return declared.declaration().dateRules().stream()
                .flatMap(rule -> rule.action() instanceof DateRule.Remind(Optional<String> service)
                        ? new EntryRepository(connection, declared.declaration().name())
                                        .findLatest(key)
                                        .filter(entry -> !entry.closed() && rule.applies(entry.values(), today()))
                                        .map(entry -> new Reminder(rule.name(), composer.compose(rule, entry), service))
                                        .stream()
                        : Stream.empty())
                .toList();
    }

    private static Optional<Column> findColumn(RegisterDeclaration register, EntryVersion entry, String name) {
        return register.field(name)
                .filter(field -> entry.values().get(name) != null)
                .map(field -> new Column(name, field.label(), entry.values().get(name)));
    }

    @Override
    public Optional<Company> findCompany(String code) {
        return context.transactions()
                .run(connection -> findCompanyRegister(connection)
                        .flatMap(register -> new EntryRepository(connection, register.name())
                                .find(code, today(), Optional.empty())
                                .map(entry -> new Company(
                                        entry.key(),
                                        Objects.toString(
                                                entry.values()
                                                        .get(rule(register).title()),
                                                entry.key()),
                                        HolderIndex.findHolder(
                                                entry, rule(register).field()),
                                        entry.closed()))));
    }

    @Override
    public List<String> findRepresented(String identifier) {
        return context.transactions()
                .run(connection -> findCompanyRegister(connection).stream()
                        .flatMap(register -> index(register).find(connection, identifier, today()))
                        .limit(MAX_PER_REGISTER)
                        .map(EntryVersion::key)
                        .toList());
    }

    @Override
    public void updateIndex() {
        context.transactions().run(connection -> {
            findRegisters(connection)
                    .forEach(declared -> index(declared.declaration()).update(connection, today()));
            return null;
        });
    }

    private static Optional<RegisterDeclaration> findCompanyRegister(Connection connection) {
        return findRegisters(connection)
                .map(Declared::declaration)
                .filter(RegisterDeclaration::listsCompanies)
                .findFirst();
    }

    private static Stream<Declared> findRegisters(Connection connection) {
        return new DeclarationRepository(connection)
                .findAll().stream()
                        .filter(declared -> declared.declaration().holder().isPresent());
    }

    private HolderIndex index(RegisterDeclaration register) {
        List<String> fields = Stream.concat(Stream.of(rule(register).field()), rule(register).coHolders().stream())
                .toList();
        return indexes.computeIfAbsent(List.of(register.name(), fields), _ -> new HolderIndex(register.name(), fields));
    }

    private static HolderRule rule(RegisterDeclaration register) {
        return register.holder().orElseThrow();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(context.clock().instant(), context.config().zone());
    }
}
