package org.chancery.engine.account;

import static org.chancery.engine.account.AccountTransactions.permit;
import static org.chancery.engine.account.AccountValidator.require;

import java.sql.Connection;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.account.MandateRepository.Side;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.SecurityNotice;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.module.CompanyExtension;
import org.chancery.engine.spi.module.CompanyExtension.Company;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.WriteRateLimiter;

/** Decides each question from the current accounts and register, so that no right outlasts its basis. */
public final class DefaultMandateService implements MandateService {

    /** Failed attempts count too, because each one tests whether a name and a number belong together. */
    private static final int ATTEMPTS_PER_HOUR = 20;

    private final AccountTransactions accounts;
    private final ModuleContext context;
    private final ZoneId zone;
    private final WriteRateLimiter attempts;

    public DefaultMandateService(AccountTransactions accounts, ModuleContext context) {
        this.accounts = accounts;
        this.context = context;
        this.zone = context.config().zone();
        this.attempts = new WriteRateLimiter(accounts.clock, ATTEMPTS_PER_HOUR, "user.rate-limited");
    }

    @Override
    public String grant(Actor grantor, String agentName, String agentIdentifier, Terms terms) {
        permit(mayGrant(grantor.personId(), terms.principal()), "mandate.not-entitled");
        validate(terms);
        attempts.acquire(grantor.personId(), 1);
        return context.transactions()
                .executeWithId(
                        grantor,
                        (outer, id) -> accounts.exclusively(grantor, connection -> {
                            UserAccount agent = requireAgent(connection, agentName, agentIdentifier);
                            require(!agent.personId().equals(grantor.personId()), "identifier", "mandate.yourself");
                            MandateRepository mandates = mandates(connection);
                            permit(findOpen(Side.PRINCIPAL, terms.principal()).count() < MAX_OPEN, "mandate.too-many");
                            mandates.insert(new Mandate(
                                    id,
                                    terms,
                                    agent.personId(),
                                    grantor.personId(),
                                    accounts.clock.instant(),
                                    State.ACTIVE));
                            accounts.save(
                                    connection, accounts.get(grantor.personId()), SecurityNotice.Type.MANDATE_GRANTED);
                            main().service(IdentityBindingService.class)
                                    .addNotice(agent.personId(), SecurityNotice.Type.MANDATE_RECEIVED);
                            accounts.record(connection, "grant-mandate");
                        }));
    }

    @Override
    public Set<String> listDelegableServices(String principalId) {
        boolean company = Principal.findCompanyCode(principalId).isPresent();
        return context.models().services().stream()
                .filter(service -> company
                        ? service.applicants().allowsCompanies()
                        : service.applicants().allowsPeople())
                .filter(service -> !needsPrincipal(service.definitionId()))
                .map(ModelService.Service::key)
                .collect(Collectors.toSet());
    }

    private boolean needsPrincipal(String definitionId) {
        return context.models().process(definitionId).assurance().payout()
                || context.models()
                        .forms(definitionId)
                        .flatMap(form -> form.fields().stream())
                        .anyMatch(field -> field.consent() && field.limits().required());
    }

    private void validate(Terms terms) {
        Set<String> offered = listDelegableServices(terms.principal());
        require(
                !terms.services().isEmpty()
                        && terms.services().size() <= MAX_SERVICES
                        && offered.containsAll(terms.services()),
                "services",
                "mandate.services");
        require(!terms.from().isBefore(today()), "from", "mandate.from");
        require(
                !terms.until().isBefore(terms.from()) && !terms.until().isAfter(today().plusYears(MAX_YEARS)),
                "until",
                "mandate.until");
    }

    private UserAccount requireAgent(Connection connection, String name, String identifier) {
        return Stream.concat(
                        Stream.of(identifier.strip()),
                        Stream.ofNullable(context.config().checks().get(FormField.CITIZEN_ID))
                                .map(check -> check.normalize(identifier)))
                .flatMap(number -> accounts.accounts.findByIdentifier(connection, number).stream())
                .filter(account ->
                        isVerifiedCitizen(account) && account.profile().hasName(name))
                .findFirst()
                .orElseThrow(() -> new EngineException.InvalidInput("identifier", "mandate.no-match", Map.of()));
    }

    @Override
    public void end(Actor user, String mandateId) {
        accounts.exclusively(user, connection -> {
            MandateRepository mandates = mandates(connection);
            Mandate mandate = mandates.find(mandateId)
                    .filter(found -> found.agent().equals(user.personId())
                            || found.terms().principal().equals(user.personId())
                            || mayGrant(user.personId(), found.terms().principal()))
                    .orElseThrow(() -> new EngineException.NotFound("mandate", mandateId));
            if (!mandate.isOpen()) {
                throw new EngineException.AlreadyDone("mandate.over", Map.of());
            }
            mandates.end(mandateId, accounts.clock.instant());
            accounts.record(connection, "end-mandate");
        });
    }

    @Override
    public List<Mandate> list(Actor user) {
        Stream<Mandate> given = Stream.concat(Stream.of(user.personId()), findRepresented(user.personId()))
                .flatMap(principal -> findAll(Side.PRINCIPAL, principal));
        return Stream.concat(given, findAll(Side.AGENT, user.personId()))
                .distinct()
                .map(this::withLapse)
                .sorted(Comparator.comparing(Mandate::state))
                .toList();
    }

    private Stream<Mandate> findAll(Side side, String id) {
        return accounts.read(connection -> Stream.concat(
                mandates(connection).findOpen(side, id).stream(), mandates(connection).findClosed(side, id).stream()));
    }

    private Stream<Mandate> findOpen(Side side, String id) {
        return accounts.read(connection -> mandates(connection).findOpen(side, id)).stream()
                .filter(mandate -> withLapse(mandate).state() != State.LAPSED);
    }

    /** Whoever verifies an account again may not be the person who gave or got the mandate. */
    private Mandate withLapse(Mandate mandate) {
        boolean stands = !mandate.isOpen()
                || mayGrant(mandate.grantor(), mandate.terms().principal())
                        && Stream.of(mandate.grantor(), mandate.agent())
                                .allMatch(person -> findVerified(person)
                                        .filter(account -> !account.profile()
                                                .verifiedSince()
                                                .isAfter(mandate.grantedAt().plusMillis(1)))
                                        .isPresent());
        return stands
                ? mandate
                : new Mandate(
                        mandate.id(),
                        mandate.terms(),
                        mandate.agent(),
                        mandate.grantor(),
                        mandate.grantedAt(),
                        State.LAPSED);
    }

    @Override
    public List<Principal> listPrincipals(Actor user) {
        Stream<String> mandated =
                accounts.read(connection -> mandates(connection).findOpen(Side.AGENT, user.personId())).stream()
                        .map(mandate -> mandate.terms().principal());
        return Stream.concat(findRepresented(user.personId()), mandated)
                .distinct()
                .flatMap(principal -> findPrincipal(user.personId(), principal).stream())
                .sorted(Comparator.comparing(Principal::id))
                .toList();
    }

    @Override
    public Optional<Principal> findPrincipal(String personId, String principalId) {
        Set<String> services = accounts.read(connection -> mandates(connection).findOpen(Side.AGENT, personId)).stream()
                .filter(mandate -> mandate.terms().principal().equals(principalId))
                .filter(mandate -> withLapse(mandate).state() == State.ACTIVE)
                .flatMap(mandate -> mandate.terms().services().stream())
                .collect(Collectors.toSet());
        Optional<Company> company = findCompany(principalId);
        boolean representative =
                company.filter(found -> represents(personId, found)).isPresent();
        if (services.isEmpty() && !representative) {
            return Optional.empty();
        }
        return company.map(found -> new Principal(
                        principalId,
                        Map.of("und", found.name()),
                        found.code(),
                        representative,
                        services,
                        found.closed()))
                .or(() -> findVerified(principalId)
                        .map(UserAccount::profile)
                        .map(profile -> new Principal(
                                principalId, profile.names(), profile.verifiedIdentifier(), false, services, false)));
    }

    @Override
    public boolean hadMandateSince(String personId, String principalId, Instant since) {
        return accounts.read(connection ->
                mandates(connection).existsSince(personId, principalId, since, LocalDate.ofInstant(since, zone)));
    }

    @Override
    public Optional<String> findCompanyName(String principalId) {
        return findCompany(principalId).map(Company::name).or(() -> Principal.findCompanyCode(principalId));
    }

    @Override
    public Optional<String> findLegalRepresentative(String principalId) {
        return findCompany(principalId)
                .flatMap(Company::representative)
                .flatMap(identifier ->
                        accounts.read(connection -> accounts.accounts.findByIdentifier(connection, identifier)))
                .filter(DefaultMandateService::isVerifiedCitizen)
                .map(UserAccount::personId);
    }

    private boolean mayGrant(String personId, String principalId) {
        return personId.equals(principalId)
                ? findVerified(personId).isPresent()
                : findCompany(principalId)
                        .filter(company -> !company.closed() && represents(personId, company))
                        .isPresent();
    }

    private boolean represents(String personId, Company company) {
        return company.representative()
                .flatMap(identifier -> findVerified(personId)
                        .filter(account -> account.profile().hasIdentifier(identifier)))
                .isPresent();
    }

    /** Returns the ids of the companies whose legal representative the person is. */
    private Stream<String> findRepresented(String personId) {
        return findVerified(personId).stream()
                .flatMap(account -> companyModules()
                        .flatMap(module ->
                                module.findRepresented(main(), account.profile().verifiedIdentifier()).stream()))
                .map(Principal::companyId);
    }

    /** Accepts only the id's standard spelling, so that a company's cases cannot end up under a second one. */
    private Optional<Company> findCompany(String principalId) {
        return Principal.findCompanyCode(principalId)
                .flatMap(code -> companyModules()
                        .flatMap(module -> module.findCompany(main(), code).stream())
                        .findFirst())
                .filter(company -> Principal.companyId(company.code()).equals(principalId));
    }

    private Optional<UserAccount> findVerified(String personId) {
        return accounts.find(personId).filter(DefaultMandateService::isVerifiedCitizen);
    }

    private static boolean isVerifiedCitizen(UserAccount account) {
        return account.enabled()
                && account.actor().belongsToPublic()
                && !account.profile().verifiedIdentifier().isEmpty();
    }

    private static Stream<CompanyExtension> companyModules() {
        return EngineModules.enabled(CompanyExtension.class).stream();
    }

    private EngineServices main() {
        return context.services().direct();
    }

    private MandateRepository mandates(Connection connection) {
        return new MandateRepository(connection, today());
    }

    private LocalDate today() {
        return LocalDate.ofInstant(accounts.clock.instant(), zone);
    }
}
