package org.chancery.engine.scenario;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.IdentityBindingService;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.operaton.bpm.engine.task.Task;

/**
 * Gives a scenario's applicant and parties the identities that they enter in forms, and a fresh second factor. It never
 * changes an account that someone can sign in to, as in the demo: the scenario then acts as the holder of the number,
 * or as a new person. Not thread-safe.
 */
final class ScenarioIdentities {

    private static final String DEFAULT_NAME = "Applicant";

    /** Applies if the form names no company. */
    private static final String DEFAULT_COMPANY = "91440300MA5G7HKP74";

    private final ScenarioEnvironment environment;
    private Optional<Actor> applicant = Optional.empty();

    ScenarioIdentities(ScenarioEnvironment environment) {
        this.environment = environment;
    }

    Actor applicant() {
        return actor(ScenarioActors.APPLICANT.organisation());
    }

    Actor actor(String name) {
        Actor actor = applicant
                .filter(_ -> name.equals(ScenarioActors.APPLICANT.organisation()))
                .orElseGet(() -> environment.actors().apply(name));
        return actor.hasRole(Actor.Role.APPLICANT)
                ? actor.withSecondFactorAt(environment.clock().instant())
                : actor;
    }

    /**
     * Returns an applicant whom the service accepts: the usual one, as a member of a public body if need be, or the
     * company that the form names. A company's name is not compared with any register.
     */
    Actor chooseEligible(ApplicantRule rule, List<FormField> fields, Map<String, Object> values) {
        Actor usual = applicant();
        if (rule.allows(usual)) {
            return usual;
        }
        if (!rule.allowsCompanies()) {
            return new Actor(
                    usual.personId(), rule.publicBodies().getFirst(), usual.roles(), Set.of(), usual.secondFactorAt());
        }
        String code = fields.stream()
                .filter(field -> field.fromAccount().equals(FormField.COMPANY_CODE))
                .flatMap(field -> Stream.ofNullable(values.get(field.key())))
                .map(Object::toString)
                .findFirst()
                .orElse(DEFAULT_COMPANY);
        return new Actor(Principal.companyId(code), Actor.PUBLIC, usual.roles(), Set.of(), usual.secondFactorAt());
    }

    /** Returns the employee who already holds the step's task, as when the demo has drawn them by lot. */
    Optional<Actor> findAssignedUser(List<Task> open, String step) {
        return open.stream()
                .filter(task -> task.getTaskDefinitionKey().equals(step) && task.getAssignee() != null)
                .flatMap(task -> findRealUser(accounts().findByPersonId(task.getAssignee())).stream())
                .map(UserAccount::actor)
                .filter(user -> !user.hasRole(Actor.Role.APPLICANT))
                .findFirst();
    }

    /** Returns whether someone can sign in as the applicant, and act for this company. */
    boolean isRealUserWhoActsFor(Actor company) {
        String user = applicant().personId();
        return findRealUser(accounts().findByPersonId(user)).isPresent()
                && environment
                        .service(MandateService.class)
                        .findPrincipal(user, company.personId())
                        .isPresent();
    }

    void verifyApplicant(String identifier) {
        chooseApplicant(identifier);
        verify(applicant(), Optional.empty(), Optional.of(identifier));
    }

    /** @param values receives the account's name if the applicant is a real user */
    void verifyApplicant(List<FormField> fields, Map<String, Object> values) {
        findValue(fields, values, FormField.IDENTIFIER).ifPresent(this::chooseApplicant);
        verify(applicant(), fields, values);
    }

    /** @param values receives the account's name if the person is a real user */
    void verify(Actor person, List<FormField> fields, Map<String, Object> values) {
        verify(person, findValue(fields, values, FormField.NAME), findValue(fields, values, FormField.IDENTIFIER));
        findRealUser(accounts().findByPersonId(person.personId()))
                .ifPresent(user -> fields.stream()
                        .filter(field -> field.fromAccount().equals(FormField.NAME))
                        .forEach(field -> values.computeIfPresent(field.key(), (key, typed) -> nameOf(user))));
    }

    private void chooseApplicant(String identifier) {
        Optional<UserAccount> holder = findRealUser(accounts().findByIdentifier(identifier));
        if (holder.isPresent()) {
            applicant = holder.map(UserAccount::actor);
        } else if (findRealUser(accounts().findByPersonId(applicant().personId()))
                .isPresent()) {
            Actor usual = ScenarioActors.APPLICANT;
            applicant = Optional.of(new Actor("p-" + UUID.randomUUID(), usual.organisation(), usual.roles(), Set.of()));
        }
    }

    private void verify(Actor person, Optional<String> name, Optional<String> identifier) {
        Optional<UserAccount> account = accounts().findByPersonId(person.personId());
        String number = identifier
                .or(() -> account.map(known -> known.profile().verifiedIdentifier())
                        .filter(known -> !known.isEmpty()))
                .orElse(person.personId());
        String fullName = name.or(() -> account.map(ScenarioIdentities::nameOf)).orElse(DEFAULT_NAME);
        boolean unchanged = account.map(UserAccount::profile)
                .filter(profile -> profile.verifiedIdentifier().equals(number) && profile.hasName(fullName))
                .isPresent();
        if (!unchanged && findRealUser(account).isEmpty()) {
            environment.service(IdentityBindingService.class).provision(person.personId(), fullName, number);
        }
    }

    private static String nameOf(UserAccount account) {
        Map<String, String> names = account.profile().names();
        return names.getOrDefault("zh", names.getOrDefault("und", DEFAULT_NAME));
    }

    private static Optional<UserAccount> findRealUser(Optional<UserAccount> account) {
        return account.filter(found -> !found.hasNoUsername());
    }

    private static Optional<String> findValue(List<FormField> fields, Map<String, Object> values, String fromAccount) {
        return fields.stream()
                .filter(field -> field.takesOwnIdentity() && field.fromAccount().equals(fromAccount))
                .flatMap(field -> Stream.ofNullable(values.get(field.key())))
                .map(Object::toString)
                .filter(value -> !value.isBlank())
                .findFirst();
    }

    private AccountService accounts() {
        return environment.service(AccountService.class);
    }
}
