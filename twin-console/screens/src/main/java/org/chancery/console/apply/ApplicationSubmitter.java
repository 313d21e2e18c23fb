package org.chancery.console.apply;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.router.BeforeEvent;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.server.VaadinSession;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.AccountPrefill;
import org.chancery.console.shell.MessageBanner;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;

/**
 * Submits an application for the user, for their principal, or for the citizen whom they serve at the counter.
 *
 * @param citizen present at the counter
 * @param principal present if the user acts for a company or another person
 */
record ApplicationSubmitter(Engine engine, Optional<UserAccount> citizen, Optional<Principal> principal) {

    /** The query parameter with the citizen's person id. It is in the URL so that two tabs cannot mix up applicants. */
    static final String APPLICANT = "for";

    private static final String IDENTIFIED = ApplicationSubmitter.class.getName();

    /** Records that the clerk has identified this citizen. The record ends with the session, or the next citizen. */
    static void rememberIdentified(String personId) {
        VaadinSession.getCurrent().setAttribute(IDENTIFIED, personId);
    }

    /**
     * Reads whom the form is for. Counter staff who have not identified anyone are forwarded to do so.
     *
     * @throws EngineException.NotPermitted if the user may not apply for that person
     */
    static ApplicationSubmitter of(Engine engine, BeforeEvent event, String service) {
        Actor user = CurrentUser.actor();
        Optional<String> personId = event.getLocation().getQueryParameters().getSingleParameter(APPLICANT);
        if (personId.isPresent() || !user.hasRole(Actor.Role.APPLICANT)) {
            user.requireCounter();
            personId =
                    personId.filter(id -> id.equals(VaadinSession.getCurrent().getAttribute(IDENTIFIED)));
            if (personId.isEmpty()) {
                event.forwardTo(CounterView.class, QueryParameters.of(CounterView.SERVICE, service));
            }
        }
        return new ApplicationSubmitter(
                engine,
                personId.map(id -> engine.accounts()
                        .findByPersonId(id)
                        .filter(UserAccount::isEnabledCitizen)
                        .orElseThrow(() -> new EngineException.NotPermitted("case.counter-no-citizen", Map.of()))),
                Optional.empty());
    }

    /** Returns those for whom the user may apply for this service. */
    List<Principal> findPrincipals(ModelService.Service service) {
        Actor user = CurrentUser.actor();
        return isAtCounter()
                ? List.of()
                : engine.service(MandateService.class).listPrincipals(user).stream()
                        .filter(one -> one.mayApplyFor(service.key())
                                && service.applicants().allows(one.representedBy(user)))
                        .toList();
    }

    ApplicationSubmitter actingFor(Principal chosen) {
        return new ApplicationSubmitter(engine, citizen, Optional.of(chosen));
    }

    boolean isAtCounter() {
        return citizen.isPresent() || !CurrentUser.actor().hasRole(Actor.Role.APPLICANT);
    }

    /** Returns the applicant as the engine will see them. */
    Actor applicant() {
        Actor user = CurrentUser.actor();
        return principal
                .map(chosen -> chosen.representedBy(user))
                .orElseGet(() -> citizen.map(UserAccount::actor).orElse(user));
    }

    /** Returns what a form may take from the applicant's account. A clerk gets only the name, which they have typed. */
    Map<String, String> accountValues() {
        Map<String, String> values = AccountPrefill.valuesOf(account(), principal);
        return !isAtCounter() ? values : Map.of(AccountPrefill.NAME, values.get(AccountPrefill.NAME));
    }

    /** Returns those of the {@link #accountValues} that a form shows as facts instead of asking for them. */
    Map<String, String> fixedValues() {
        return isAtCounter() ? Map.of() : AccountPrefill.verifiedValuesOf(account(), principal);
    }

    /** Returns the reminder of whom the form is for, if that is not the user. */
    Optional<Component> banner() {
        UI ui = UI.getCurrent();
        if (principal.isPresent()) {
            return Optional.of(MessageBanner.note(
                    ui.getTranslation("counter.for", principal.get().name(ui.getLocale())),
                    ui.getTranslation("apply.for.text")));
        }
        return citizen.map(account -> MessageBanner.note(
                ui.getTranslation(
                        "counter.for",
                        DisplayNameResolver.name(account, ui.getLocale()).orElse("")),
                ui.getTranslation("counter.for.text")));
    }

    /** @return the case number */
    String submit(String service, Map<String, Object> values, String idempotencyKey) {
        Actor user = CurrentUser.actor();
        if (principal.isPresent()) {
            return engine.cases().startForPrincipal(user, principal.get().id(), service, values, idempotencyKey);
        }
        return citizen.isPresent()
                ? engine.cases().startOnBehalf(user, citizen.get().actor(), service, values, idempotencyKey)
                : engine.cases().start(user, service, values, idempotencyKey);
    }

    /** Returns the account of the citizen at the counter, or else the user's. */
    UserAccount account() {
        return citizen.orElseGet(() -> AccountPrefill.currentAccount(engine));
    }

    /** @throws EngineException.NotPermitted if the engine would refuse this applicant, whatever they enter */
    void requireEligible(ApplicantRule rule, AssuranceRequirement requirement, Instant now) {
        rule.check(applicant());
        requirement.check(account().profile(), now);
        if (requirement.payout() && (isAtCounter() || !applicant().actsInPerson())) {
            throw new EngineException.NotPermitted("identity.payout-on-behalf", Map.of());
        }
    }
}
